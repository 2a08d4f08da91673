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
facts:
  note:
    private-store: into {store}, which only root can enter; the present data is not touched
    owners: its {count} files and directories belong to {owners}
    group-writable: 'files and directories that their group can write to: {count}'
    no-consumer: no unit or container was found to use it; name any that does under `stop`
    maybe-from-snapshot: if a revert has set it aside, it is from a snapshot, which cannot be proved genuine
    risk-list: 'for the names of these files, run there: sudo cat {index}/risks'
    source: from {snapshot}, read as {account}
    place: it is in {path}
    decoded: the path reads "{path}"
  warn:
    may-not-fit: it does not fit unless its files are sparse or compressed, and is stopped if space runs out
    owner-lost: 'all files will belong to {account}: only a repository that is declared for root restores owners'
    group-limited: the account's group gets only those rights to the restored files that everybody has
    cannot-replace: replace cannot put it in place, since {why}, or copy the files by hand
    outer-links: 'symbolic links that can lead out of it: {count}'
    world-writable: 'files and directories that every account can write to: {count}'
    acls: 'files and directories with ACLs, which can admit more accounts: {count}'
    was-live: it was in use until a rollback, and there is no other copy of what was written to it then
    not-the-restored-data: 'IT IS NOT THE RESTORED DATA: somebody had put this in its place before the rollback, so look at it first'
    stays-missing: nothing takes its place, since the path was missing on {time}; whoever can write to its directory can take the name
    container-stopped: the container {container} is stopped, and started again
    unit-stopped: '{unit} is stopped, and started again'
    accepted-risk: 'ACCEPTED RISK: {risk}'
    parent-unknown: 'only its owner can enter {directory}, since its former rights are not known: if others need to, first make it yourself, or restore it as a whole'
    parent-had-acl: 'only its owner can enter {directory}, since it may have had an ACL: if others need to, first make it yourself, or restore it as a whole'
  add:
    restored-data: the data ({rights}, {size}) from {origin}
    former-data: the data ({rights}, {size}) that was set aside on {time}
    new-parent: the directory {directory}, with the owner {owner} and the mode {mode}
  remove:
    discard-restored: the data that was restored on {time} ({size})
    discard-former: the data that was set aside on {time} ({size}); there is no other copy
    discard-copy: the copy of {time} ({size})
    set-aside: the present data ({rights}) is set aside as a whole, and not deleted
  estimate:
    in-use: the step fails if it is still in use by {users}
    log-in-again: '{users} must log in again afterwards, or would go on working in the data that is set aside'
    newer-files: 'files that are newer than the snapshot, and are set aside too: at least {count}'
    size: '{size} in {count} files and directories; {free} are free'
    least-size: at least {size} in {count} files and directories; {free} are free
    present-size: the present data takes {size}
    present-uncounted: the present data takes more than could be counted in {seconds} seconds
    saved-size: since the rollback, the saved data takes {size}
  rollback:
    delete-restored: the restored files are deleted, except what can be saved from a damaged backup
    rename-back: the data is renamed back, and what runs now is started again
  no-rollback:
    data-deleted: the data is deleted
