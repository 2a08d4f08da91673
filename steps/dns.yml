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
  refusal:
    too-many-entries: 'dns.hosts has too many entries for this step: use Pi-hole''s web interface'
    unknown-layout: 'dns.hosts in {file} is not laid out as FTL writes it: restart pihole-FTL, which rewrites the file'
    names-locked: 'misc.readOnly or the variable FTLCONF_dns_hosts locks Pi-hole''s names: change them where they are managed'
    unreadable: 'the account pihole cannot read {file}: for Pi-hole 5 or another resolver, edit its file with a file step'
    set-params: set needs the key address
    remove-params: 'remove takes no address: to keep some addresses, use set with those'
    invalid-address: '{address} is not an IP address'
    no-pihole: a dns step needs Pi-hole 6, perl and dig on the host
    cname: '{name} is a CNAME record: change it in Pi-hole''s web interface'
    no-answer: 'Pi-hole does not answer: restart pihole-FTL'
    wrong-answer: 'Pi-hole answers {answer:fact} for {name}: see FTL.log, and look for the name in /etc/hosts, DHCP and the upstream'
  output:
    answer-back: Pi-hole gives the previous answer again
    answer-not-back: dns.hosts is restored, but Pi-hole did not give the previous answer in {tries} tries
  part:
    nothing: nothing
