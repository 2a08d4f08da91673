state: warn
summary: "!authenticate: sudo asks for no password; !syslog: commands are not logged; setenv: users can set any variable; timestamp_timeout -1: sudo remembers passwords for too long; visiblepw: passwords can be visible while typing"
metrics:
  rights: 7.0
