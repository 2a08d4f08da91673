state: crit
summary: "101 app101: frozen by an I/O error: is its storage full or missing?; 102 app102: crashed (internal-error); 103 app103: started, but not running (paused); 104 app104: stopped, but starts at boot"
items:
  - name: "101 app101"
    state: crit
    text: "frozen by an I/O error: is its storage full or missing?"
  - name: "102 app102"
    state: crit
    text: crashed (internal-error)
  - name: "103 app103"
    state: warn
    text: "started, but not running (paused)"
  - name: "104 app104"
    state: warn
    text: "stopped, but starts at boot"
