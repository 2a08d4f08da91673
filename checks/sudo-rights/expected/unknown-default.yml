state: crit
summary: "visudo: /etc/sudoers:1:21: unknown defaults entry \"nosuchthing\""
metrics:
  rights: 1.0
