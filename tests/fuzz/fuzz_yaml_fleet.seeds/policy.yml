freeze: false
expires: 1h
rules:
  - {name: r, types: [file], paths: [/etc/*], hosts: [web1], action: typed}
text: |
  a
   b

keep: |+
  x

