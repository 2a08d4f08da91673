about: >-
  Get a file or directory back from a declared restic or borg repository. restore puts it into a new
  private directory on the host, and changes nothing else. The check saved-data then lists it with an
  ID. In a later proposal, replace stops the units and containers that use the path, sets the present
  data aside, renames the restored data into its place, and starts them again. discard deletes data
  that was restored or set aside. The other verbs come from `recover`.
object: {name: PATH, pattern: '/.+', help: the absolute path of a file or directory}
verbs: [restore, replace, discard, recover, admit, dismiss]
does: {restore: restore a private copy of, replace: put saved data in the place of, discard: delete saved data of,
  recover: restore a private copy of the project, admit: let the recovery log in to the repository, dismiss: end that login to}
destructive: [replace, discard]
as_root: [replace, discard, recover, admit]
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
  from: {pattern: '[A-Za-z0-9][A-Za-z0-9_.-]*', help: 'for recover: the host that has made the backups, if not this one'}
  restic: {pattern: '[A-Za-z0-9_./:@+%,-]+', help: 'for recover: its restic repositories'}
  borg: {pattern: '[A-Za-z0-9_./:@+%,-]+', help: 'for recover: its borg repositories'}
  secrets: {pattern: '[a-z][a-z0-9_,-]*', help: 'for recover: the secrets that open those which this host has not declared'}
  project: {pattern: '[a-z0-9][a-z0-9_-]*', help: "for recover: the project's name"}
  files: {pattern: '/.+', help: 'for recover: its compose files'}
  env: {pattern: '/.+', help: 'for recover: its env files'}
  services: {pattern: '[A-Za-z0-9][A-Za-z0-9_.,-]*', help: 'for recover: the services that it had'}
  images: {pattern: '[a-z0-9][A-Za-z0-9._:/@,-]*', help: 'for recover: the images that ran, each with its digest'}
  volumes: {pattern: '.+', help: 'for recover: the directory that had its volumes, and SERVICE:TARGET=ID for those without a name'}
  databases: {pattern: '/.+', help: 'for recover: PATH=NAME+NAME for the databases that its servers had'}
  media: {pattern: '[^,]+(,[^,]+)*', help: 'for recover: paths and volumes to leave out'}
  dumps: {pattern: '[^,]+(,[^,]+)*', help: 'for recover: the paths of the dumps to load, or none'}
  public: {pattern: '[A-Za-z0-9_-]{68}(,[A-Za-z0-9_,-]+)?', help: 'for recover, admit and dismiss: the public keys that the new host has made'}
  account: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'for admit and dismiss: the account that has the repository'}
  program: {pattern: restic|borg, help: 'for admit: restic or borg'}
timeout: 15m
interruptible: false
include: [containers, datasets, parts, consumers, gains, cross_move, sandbox, backup_storage, backup_recover]
facts:
  note:
    files-then-shown: 'nothing is started: a second proposal shows what was restored; until then, the server can read the Compose files from the backup'
    password-of: '{secret} is the password of {repository}; the host deletes it when this change ends'
    public-key: '{line}'
    key-admitted: 'until the data is restored, {file} has a key of the new host, which gets no shell'
    admitted-to-borg: that key can read this repository, append to it, and mark archives for the next compaction
    admitted-to-sftp: that key can read the files that {account} can read, and change none
    storage-key-learned: if root does not know the storage's SSH host key, it learns the key; the password proves that the data is genuine
    private-store: into {store}, which only root can enter; the present data is not touched
    owners: its {count} files and directories belong to {owners}
    group-writable: 'files and directories that their group can write to: {count}'
    no-consumer: no unit or container was found to use it; name any that does under `stop`
    maybe-from-snapshot: if a revert has set it aside, it is from a snapshot, which cannot be proved genuine
    risk-list: 'for the names of these files, run there: sudo cat {index}/risks'
    source: from {snapshot}, read as {account}
    place: it is in {path}
    copied: the data is copied to and from {store}, which is on another file system; that takes longer than a rename
    decoded: the path reads "{path}"
  warn:
    storage-needs-key: 'unless root can log in to {repository}, give its storage this key BEFORE you approve; the key works only for this recovery:'
    admitted-to-all: that key can READ ALL FILES of this host, since it logs in as root; it can change none
    admitted-forced: sshd forces a command on {account}, so that key can do all that this command allows
    no-storage-account: this host has no account {account} with its own file for keys, so nothing is done
    may-not-fit: it does not fit unless its files are sparse or compressed, and is stopped if space runs out
    owner-lost: 'all files will belong to {account}: only a repository that is declared for root restores owners'
    group-limited: the account's group gets only those rights to the restored files that everybody has
    cannot-replace: replace cannot put it in place, since {why:fact}, or copy the files by hand
    outer-links: 'symbolic links that can lead out of it: {count}'
    world-writable: 'files and directories that every account can write to: {count}'
    acls: 'files and directories with ACLs, which can admit more accounts: {count}'
    was-live: it was in use until a rollback, and there is no other copy of what was written to it then
    not-the-restored-data: 'IT IS NOT THE RESTORED DATA: somebody had put this in its place before the rollback, so look at it first'
    stays-missing: nothing takes its place, since the path was missing on {time:time}; whoever can write to its directory can take the name
    container-stopped: the container {container} is stopped, and started again
    unit-stopped: '{unit} is stopped, and started again'
    accepted-risk: 'ACCEPTED RISK: {risk:fact}'
    parent-unknown: 'only its owner can enter {directory}, since its former rights are not known: if others need to, first make it yourself, or restore it as a whole'
    parent-had-acl: 'only its owner can enter {directory}, since it may have had an ACL: if others need to, first make it yourself, or restore it as a whole'
  add:
    restored-data: the data ({rights}, {size}) from {origin}
    former-data: the data ({rights}, {size}) that was set aside on {time:time}
    new-parent: the directory {directory}, with the owner {owner} and the mode {mode}
  remove:
    discard-restored: the data that was restored on {time:time} ({size})
    discard-former: the data that was set aside on {time:time} ({size}); there is no other copy
    discard-copy: the copy of {time:time} ({size})
    set-aside: the present data ({rights}) is set aside as a whole, and not deleted
  estimate:
    recovered-privately: '{free} are free for volumes'
    in-use: the step fails if it is still in use by {users:fact}
    log-in-again: '{users} must log in again afterwards, or would go on working in the data that is set aside'
    newer-files: 'files that are newer than the snapshot, and are set aside too: at least {count}'
    size: '{size} in {count} files and directories; {free} are free'
    least-size: at least {size} in {count} files and directories; {free} are free
    present-size: the present data takes {size}
    present-uncounted: the present data takes more than could be counted in {seconds} seconds
    saved-size: since the rollback, the saved data takes {size}
  rollback:
    key-removed: the key is removed
    delete-restored: the restored files are deleted, except what can be saved from a damaged backup
    rename-back: the data is renamed back, and what runs now is started again
  no-rollback:
    data-deleted: the data is deleted
  refusal:
    recover-params: 'the server writes this step: propose {{recover: NAME, host: OLD, to: NEW}}'
    unusual-directory: 'the name of its directory has a character that is not ASCII, or a backslash'
    recover-needs-perl: 'a recovery needs Perl: install perl-base'
    recover-needs-ssh: 'its storage is reached by SSH: install openssh-client'
    storage-key-gone: 'this host no longer has the key that the storage would get: propose the recovery again'
    no-saved-host: 'no snapshot is from {host}: if its backups have another host name, give the ID of its newest one as `snapshot`'
    not-saved: 'the backup lacks {file}: write the files of the project on this host first, and recover it again'
    dump-not-saved: 'the backup lacks the dump {file}: give the path that it has there, or an earlier `snapshot`'
    only-doubted-dumps: 'the backup has only dumps that may be a visitor''s or another application''s, such as {file}: recover again with the right one under `dumps`'
    nothing-saved: the backup has none of its data
    saved-link: 'in the backup, {source} is behind a symbolic link that is unusual, or leads into the system: write the project''s files on this host first, with the real path'
    link-not-followed: '{source} is behind a symbolic link that another account can change, or that leads into the system: put the real path into the Compose file, or list it under `media` to leave it out'
    directory-behind-link: 'its directory must come from the backup, but is behind a symbolic link: restore {target} in the Backups pane first, or replace the link by a bind mount'
    saved-file-unusable: 'in the backup, {file} is no plain file, or too large: write the files of the project on this host first'
    saved-files-rejected: 'Compose rejects the files in the backup; for the reason, {how:fact}'
    inherits-acl: 'the files would inherit an ACL from the top of their file system: install the package acl'
    undeclared-repository: '{repository} is not a declared repository of this host: declare it with `opsdeck host enrol`'
    repository-busy: 'a job is writing to {repository}: try again when it has ended, or if none runs, use `borg break-lock`'
    not-encrypted: '{repository} has a declared password but is not encrypted, so it may be forged: if it never was, declare it without one'
    unreadable-snapshot: '{program} cannot read this snapshot: see the checks {program} and backup-test, or choose another'
    restore-params: restore needs the params repository and snapshot, and takes no others
    no-snapshot: '{repository} has no snapshot {snapshot}, or several: choose one in the cockpit'
    not-in-snapshot: 'this snapshot does not have {path}: choose another snapshot or path'
    partly-in-snapshot: 'this snapshot has only parts of {path}: choose a path further down'
    no-space: 'no space can be spared in {store}: make room'
    disk-almost-full: 'the restore was stopped before it filled the disk: make room, or restore a part of it'
    restore-undone: the restore was stopped, since the job is undone
    no-nosymfollow: 'a safe restore needs the mount option nosymfollow: upgrade to Linux 5.10 and util-linux 2.38, or run {program} by hand'
    restore-failed: '{program} could not restore everything; for the reason, {how:fact}'
    nothing-restored: '{program} has restored nothing at {path}: restore the directory above it'
    restore-incomplete: only {count} of {entries} files and directories were restored
    unknown-data: '`data` must be an ID that the check saved-data lists for this path; restore it in a proposal of its own first'
    other-type: '{account} has restored a file for a directory, or the reverse: move the present one away first'
    foreign-data: '{account} has restored this data and controls it, but does not own {target}: declare the repository for root and restore it again, or first make the path with the owner {account}'
    not-file-or-directory: '{place} is neither a file nor a directory: for a link, use a path step'
    has-linked-mount: '{mount:fact}: check and remove that'
    risk-not-accepted: '{risk:fact}{more:fact}. To review and accept that, {remedy:fact}'
    replace-params: 'replace takes its data from an earlier restore: leave out repository and snapshot'
    not-replaceable: cannot replace it, since {why:fact}, or copy the files from {place} by hand
    data-missing: '{place} is missing: mount its file system, or discard this data and restore it again'
    already-missing: it is missing already, so there is nothing to do
    mounts-unknown: 'Docker or Podman does not say what its containers mount: start or repair it'
    directory-moved: 'somebody has moved or changed the directory {directory}: put it back, and try again'
    parent-changed: 'a directory above it has changed since the review: propose the step again'
    cannot-rename: 'cannot rename {from} to {to}: move away what is there, and try again'
    cannot-copy: 'cannot copy the data; for the reason, {how:fact}'
    no-room-back: 'a rollback may need {size} free in {directory}: make room, or copy the files by hand'
    no-transit: '{directory} is not the directory that only root could enter: put that back, or if its file system keeps no owners, copy the files by hand'
    not-reviewed: 'replace needs a review of the data: propose it as a step of its own'
    risks-changed: 'its risks have changed since they were last examined: propose the step again'
    still-in-use: 'it is still in use by {users:fact}: wait for that or end it, or name its unit under `stop`'
    path-changed: 'the path has changed since the review: propose the step again'
    data-discarded: 'the saved data was discarded: restore the path from a backup'
    discard-params: discard takes only the param data
    data-in-place: 'this data was put in place, so no copy is left to discard: revert the replacement instead'
    path-barred: 'the boundary bars this path: remove its never line if it has one, or restore it by hand'
    not-startable: '{name} is no unit or container that can be started again: give `stop` a whole name, such as app.service'
    cannot-control: cannot {verb} {names}; for the reason, {how:fact}
    consumer-fails: '{unit} does not keep running with this data: see its journal'
  output:
    repository-closed: 'cannot open {repository}: {why:fact}'
    cannot-admit: 'the key is NOT AUTHORIZED, since {file} cannot be written'
    key-dismissed: the key is removed from {file}
    cannot-dismiss: 'the key STAYS in {file}, which cannot be written; it expires within two days'
    recovered: '{size} are restored as {data}'
    not-recovered: 'NOT RESTORED: {why:fact}'
    image-unavailable: 'its data is restored, but the image {image} cannot be pulled: get or build it on this host, and press p on the row in the Backups pane'
    copy-by-hand: copy what is intact from {place} by hand, or restore another snapshot or a smaller part
    not-examined: 'it was not examined: beware of links and set-user-ID files'
    restored: it is restored as {place}
    restored-next: to put it in place or discard it, press p on its row in the Backups pane, which appears shortly
    restored-in-use: the restored files stay, since a later change has put them in place
    restored-stays: the files stay in {place}; to discard them, press p on their row in the Backups pane
    restored-deleted: the restored files are deleted
    former-set-aside: the former data is set aside as {place}
    former-next: to get it back or discard it, press p on its row in the Backups pane, which appears shortly
    transit-stays: 'some files in {directory} cannot be deleted, and are no longer needed: remove that directory by hand'
    path-back: the path is as it was before
  part:
    storage-refuses-key: 'its storage refuses the login: give it this key, and recover again: {line}'
    storage-refuses-login: its storage refuses the SSH key of the declared account
    storage-key-changed: 'its storage has ANOTHER SSH HOST KEY than before: if that is right, correct /root/.ssh/known_hosts on this host'
    storage-key-unknown: 'ssh may not learn the host key of its storage: add that to /root/.ssh/known_hosts on this host'
    storage-name-unknown: 'this host cannot resolve the name of its storage: recover again with the address under `restic` or `borg`'
    storage-unreachable: its storage does not answer, or refuses the connection
    wrong-password: the password is wrong
    no-repository-there: 'there is no repository: recover again with its place under `restic` or `borg`'
    cause-unknown: 'for the reason, {how:fact}'
    used-by-mount: the mount {mount}
    vital-path: 'a rollback could not run without it: restore and replace only a part of it'
    link-in-path: 'its path has a symbolic link, or a file for a directory: remove that'
    has-mount-point: 'it is or contains a mount point: restore and replace its entries one by one'
    bind-mounted: 'the bind mount {mount} would keep the present data: unmount that until it is replaced'
    parent-not-copied: '{parent} is missing, and the saved data is on another file system: restore that directory as a whole'
    linked-mount: '{container} mounts {source}, which has a link in the {type} data, {link}'
    risk-parent-missing: '{parent} is missing, and would be made for {account:fact} with the mode {mode}'
    risk-parent-acl: '{parent} may have an ACL, or have had one, and ACLs are not compared'
    risk-parent-unknown: the backup does not show who could use {parent}, which now has the owner and mode {owner} {mode}
    risk-parent-changed: '{parent} had the owner and mode {former}, and now has {owner} {mode}'
    risk-owners-lost: only root can restore owners and the rights of groups, so it is not known who else could write there, and lead the job to private files of {account:fact}
    risk-not-named: the backup job does not name just this absolute path or one above it, so the files may be only a part, or from elsewhere
    risk-forged: 'a snapshot cannot be proved genuine: whoever could write to its repository or to a path of its job, even from a container, may have forged it or led the job to private files'
    any-writer: any account that can write there
    further-accounts: further accounts
    account: the account {name}
    risk-setuid: it has set-ID files, file capabilities or devices ({count} in all), which can give away the rights of root
    risk-foreign: '{account:fact} would reach files of {owner:fact} ({count} in all), which could have been private'
    risk-owner: '{account:fact} would own files that now belong to others ({count} in all)'
    risk-mode: files would get another type or group, or a more open mode than they have now ({count} in all)
    risk-sticky: '{account:fact} could take names that become free in directories with the sticky bit ({count} in all)'
    risk-unexamined: its files could not all be examined, so any account may gain the files of others
    risk-unexamined-setuid: it may also have set-ID files, file capabilities or devices
    risk-acl: files have ACLs now or in the saved data ({count} in all), and those are not compared
    risk-writer: '{account:fact} could have tricked the backup job into saving private files of others here, and would get them'
    risk-no-getcap: it may have file capabilities, which cannot be seen until getcap (libcap2-bin) is installed
    other-risks: ', among other risks'
    add-accept: 'add `accept: [{risks}]`'
    accept-in-pane: go back to its row in the Backups pane and press p and a, or {remedy:fact}
    used-by-unit: process {pid} of {unit}
    used-by-process: process {pid}
    used-by-container: the container {container}
