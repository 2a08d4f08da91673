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
  refusal:
    part-not-active: '{part}, which is a part of it, is {state}: see its journal'
    barred-alias: 'the boundary has it as `never {alias}`: add `never {unit}`, so that the step asks for a permit'
    without-systemd: this host does not run systemd
    no-unit: there is no such unit
    cannot-reload: 'it cannot be reloaded: restart it'
    inactive: 'it is not running: start it, or leave this step out'
    keeps-restarting: 'the unit keeps restarting: see its journal'
    not-active: 'it is {state}: see its journal'
    old-configuration: 'the unit has kept its old configuration: is a port in use? See its error log'
  output:
    part-started: 'start {part}: done'
    table-not-restored: cannot restore {table}
    failed-as-before: with its old files, it has failed as before
    left-stopped: it was stopped after the change, and stays stopped
