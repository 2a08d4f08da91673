about: >-
  Set or remove a local DNS name on Pi-hole 6. set adds the name, or replaces all of its addresses. The step changes only dns.hosts
  in pihole.toml, needs no restart, and succeeds once Pi-hole gives the new answer. Name all of your Pi-holes under hosts.
  It does not change CNAME records, or a Pi-hole in Docker.
object: {name: NAME, pattern: '[a-z0-9_][a-z0-9_-]{0,62}([.][a-z0-9_-]{1,63}){0,9}', help: 'a name in small letters, like nas.home.example'}
verbs: [set, remove]
default: set
does: {set: set the DNS name, remove: remove the DNS name}
params:
  address: {pattern: '[0-9A-Fa-f.:]+(,[0-9A-Fa-f.:]+)*', help: 'an IPv4 or IPv6 address, or several with commas between them, for set'}
timeout: 1m
patience: 15s
verify: [pihole]
facts:
  note:
    cache-flushed: Pi-hole's cache is flushed; it is then asked for the name, and must give the new answer
    unchanged: 'nothing changes here: {name} has {addresses}'
    stays-absent: 'nothing changes here: {name} has no address'
  rollback:
    nothing-to-undo: nothing needs to be undone
    addresses-back: '{name} has {addresses} again'
    name-removed: '{name} is removed again'
