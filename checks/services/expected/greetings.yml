state: crit
summary: "postfix@-:25: listens, but it does not greet a client"
items:
  - {name: "dovecot:143", state: "ok", text: "greets clients; no login is tried"}
  - {name: "postfix@-:25", state: "crit", text: "listens, but it does not greet a client"}
  - {name: "vsftpd:21", state: "ok", text: "listens, but it does not greet a client"}
diff:
  - "--- refs: services"
  - "+postfix@-:25 no-greeting network unit=postfix@-.service"
  - "-postfix@-:25 open network unit=postfix@-.service"
  - "# 2 lines are the same"
