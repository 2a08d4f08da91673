state: crit
summary: "visudo: /etc/sudoers.d/vera: bad permissions, should be mode 0440"
metrics:
  rights: 7.0
