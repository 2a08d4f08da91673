state: warn
summary: "mail: exited with status 137"
items:
  - {name: wiki, state: ok, text: stopped by P-5}
  - {name: mail, state: warn, text: exited with status 137}
