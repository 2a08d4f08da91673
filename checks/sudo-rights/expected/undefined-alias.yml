state: warn
summary: "visudo: /etc/sudoers.d/vera:2:22: Cmnd_Alias \"MISSING\" referenced but not defined"
metrics:
  rights: 7.0
