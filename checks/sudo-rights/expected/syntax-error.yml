state: crit
summary: "visudo: /etc/sudoers.d/vera:2:17: syntax error"
metrics:
  rights: 7.0
