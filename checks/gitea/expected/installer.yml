state: crit
summary: "the installer is open, so any visitor can take over: restore app.ini, or finish the installation"
