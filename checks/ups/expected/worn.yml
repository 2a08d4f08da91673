state: crit
summary: "rack@nas.home.example: the battery must be replaced; overload: unplug something from it; alarm: Replace battery! No battery installed!; battery charged below 30%; load at or above 80%; self-test: Battery bad; hall: forced shutdown; its output is off; desk: on bypass: no battery behind it; the battery would last less than 2 min; lab: upsc printed no ups.status"
items:
  - name: rack@nas.home.example
    state: crit
    text: "the battery must be replaced; overload: unplug something from it; alarm: Replace battery! No battery installed!; battery charged below 30%; load at or above 80%; self-test: Battery bad"
  - name: desk
    state: warn
    text: "on bypass: no battery behind it; the battery would last less than 2 min"
  - name: lab
    state: unknown
    text: upsc printed no ups.status
  - name: hall
    state: crit
    text: "forced shutdown; its output is off"
metrics:
  charge rack@nas.home.example: 0.22
  charge desk: 1.0
  load rack@nas.home.example: 0.91
  runtime desk: 90.0
