state: ok
summary: "0 of 2 guests running, all that must run"
items:
  - name: "101 app101"
    state: ok
    text: "prelaunch, locked (backup)"
  - name: "104 app104"
    state: ok
    text: "paused, locked (snapshot)"
