state: crit
summary: "310 app310: stopped, locked (backup), but must run; 311 app311: stopped, locked (snapshot), but starts at boot"
