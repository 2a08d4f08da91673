state: ok
summary: "rack: on mains"
items:
  - name: rack
    state: ok
    text: on mains
metrics:
  charge rack: 1.0
  load rack: 0.23
  runtime rack: 1830.0
