about: >-
  Get a file or directory back from a declared restic or borg repository. restore puts it into a new
  private directory on the host, and changes nothing else. The check saved-data then lists it with an
  ID. In a later proposal, replace stops the units and containers that use the path, sets the present
  data aside, renames the restored data into its place, and starts them again. discard deletes data
  that was restored or set aside.
object: {name: PATH, pattern: '/.+', help: the absolute path of a file or directory}
verbs: [restore, replace, discard]
does: {restore: restore a private copy of, replace: put saved data in the place of, discard: delete saved data of}
destructive: [replace, discard]
as_root: [replace, discard]
timer: [replace]
params:
  repository: {pattern: '[A-Za-z0-9_./:@+%-]+', help: 'the name of a repository in fleet.yml, for restore'}
  snapshot: {pattern: '[0-9a-f]{8,64}', help: 'the ID of a snapshot or archive (8 to 64 hex digits), for restore'}
  data: {pattern: '[0-9]{8}-[0-9]{6}', help: 'an ID from the check saved-data, for replace and discard'}
  stop:
    pattern: '[A-Za-z0-9][A-Za-z0-9_.@:-]*(,[A-Za-z0-9][A-Za-z0-9_.@:-]*)*'
    help: more units (such as app.service) and containers for replace to stop and start
  accept:
    pattern: '(origin|rights|setuid)(,(origin|rights|setuid))*'
    help: 'the risks that replace may take: origin (needed for all restored data), rights (which accounts gain) and setuid'
timeout: 15m
interruptible: false
include: [containers, datasets, consumers, gains]
