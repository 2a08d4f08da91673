state: unknown
summary: "upgrades: exit status 2: /usr/bin/grep: /var/log/dpkg.log: Permission denied"
facts:
  logged: false
  first: null
  last: null
  readable: true
  packages: ""
