state: ok
summary: "0 of 2 guests running, 2 held by a task"
items:
  - name: "101 app101"
    state: ok
    text: "prelaunch, locked (backup)"
  - name: "104 app104"
    state: ok
    text: "paused, locked (snapshot)"
