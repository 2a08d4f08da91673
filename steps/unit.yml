about: >-
  Control a systemd unit; .service can be left out. Changed unit files are read first. A unit that is started or restarted must
  stay up for two seconds, and so must the units that are part of it, such as the clusters of postgresql.service.
  reload starts one that has failed. A rollback restarts or reloads it again, after the files are back.
object: {name: UNIT, pattern: '[A-Za-z0-9][A-Za-z0-9@:._-]*[.](service|timer|socket|mount|path)', help: 'a unit, like nginx.service'}
verbs: [restart, reload, start, stop, enable, disable]
does: {restart: restart, reload: reload, start: start, stop: stop, enable: enable, disable: disable}
destructive: [stop, disable]
timeout: 2m
patience: 10s
facts:
  note:
    now: now {activity}, {state}
    failed: it has failed, so it is started
  warn:
    not-yet: there is no such unit yet
    untested-until-boot: no login can test this before the next boot
  rollback:
    repeated: the {verb} is repeated once the earlier steps are undone
    stays: a {verb} cannot be taken back
    way-back: '{verb} it'
    left-alone: leave it
