about: >-
  Write or remove a plain file. set is for a private file of NAME=VALUE lines: the content has only
  the lines to add or replace, and a NAME alone to remove one. The file's directory must exist, and its
  path must not lead through a symbolic link. The file keeps its ACL. One that is mounted into a
  container is overwritten in place, so that the container sees the change. Some files are tested
  after they are written, such as those of sshd, sudo, web servers and databases. Writing /etc/hostname
  also sets the host name.
object: {name: PATH, pattern: '/.+', help: an absolute path}
verbs: [write, remove, set]
does: {write: write, remove: remove, set: set variables in}
default: write
params:
  owner: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*|@home', help: 'a name or number; unchanged by default, root for a new file. "@home" gives a new file in /home/NAME to the owner of that directory'}
  group: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; unchanged by default, root for a new file'}
  mode: {pattern: '0[0-7]{3}', help: 'like "0644", in quotes; unchanged by default, 0644 for a new file, or 0600 for a crontab and with set or secrets'}
  copy: {pattern: '[0-9a-f]{16}', help: 'in place of a content, the id of an earlier one that the host has kept, in quotes'}
  secrets: {pattern: '[a-z][a-z0-9_,-]*', help: 'the names in [secret:NAME]; the server adds them'}
include: [paths, corosync]
facts:
  note:
    corosync-version: it is written only if its config_version is above {version}, and `corosync -t` accepts it
    corosync-members: all members must then run with it, and keep the quorum
    new-on-proxmox: a new file, whose owner and mode Proxmox sets
    new-file: 'a new file: {owner}:{group}, {mode}'
    new-own-file: 'a new file: {mode}'
    now: now {owner}:{group}, {mode}
    acl: has the ACL {acl}
    cluster-file: all nodes of a cluster share this file
    only-these-lines: only these lines change; the rest of the file stays
    old-content: it gets the content that it had on {time:time}, with the secrets of that time
    host-name: the host takes this name at once; /etc/hosts should have it too
    variables: it has the variables {names}
  warn:
    corosync-everywhere: corosync loads it on ALL NODES at once
    becomes-readable: EVERYBODY on the host can then read it, with any secret in it
    removed-unseen: if a package brings this file, it is removed unseen
    nothing-to-remove: it does not exist, so there is nothing to remove; if it is watched, its reference is dropped
    replaced-unseen: if a package brings this file, that text is replaced unseen; by default, it keeps its owner and mode
    other-tool: 'its first lines say that another tool writes it: change it there too, or this change may be lost'
    tracked-by-git: 'git tracks it in {directory}: a deployment may undo what is not committed there'
    package-may-change: it is replaced even if it changes during the package step
    conffile: 'it is the configuration of a package: apt does not bring it back, and the package may fail to install without it'
    open-secret: 'it gets a secret, and its mode lets EVERYBODY read it: give it mode "0600"'
    unread-changed: 'NOT SHOWN AND NOT BOUND: whatever is there now is changed; to see it, add `read {path}` to the boundary'
    unread-replaced: 'NOT SHOWN AND NOT BOUND: whatever is there now is replaced; to see it, add `read {path}` to the boundary'
  rollback:
    as-found: the file as the change finds it
    file-removed: the file is removed
    old-file-back: the old file is put back
  no-rollback:
    corosync-quorum: if it costs the quorum, since /etc/pve is then read-only; otherwise the old settings come back
  refusal:
    corosync-edit-only: 'this file can only be edited: use pvecm to create or leave a cluster'
    corosync-low-version: 'Proxmox needs a higher config_version for each change: set it to {version}, and name it only once'
    corosync-invalid: '`corosync -t` finds an error; to see it, {how:fact}'
    corosync-unparsable: Proxmox cannot parse it; for the reason, {how:fact}
    corosync-ambiguous: 'corosync and Proxmox might read it differently: give each `key: value`, `section {{`, `}}` and comment a short line of its own'
    corosync-identity: 'it changes the name, transport, encryption, nodes or votes of the cluster, which could not be rolled back: do that by hand as pvecm(1) describes, and adopt the drift'
    corosync-no-link: 'it keeps no link that connects all members: add the new link first, and see `corosync-cfgtool -s`'
    corosync-device: 'it changes the quorum device, whose vote the cluster needs now: bring the missing nodes back first'
    corosync-timeout: 'a token or consensus below 1000 ms could split the cluster: these values are milliseconds'
    corosync-not-running: 'corosync does not run with version {version} on all members, or has no quorum: see its journal'
    corosync-no-quorum: '/etc/pve is read-only without quorum: follow the runbook quorum; the old file is {dir}/old'
    corosync-changed-again: 'somebody has changed it again, perhaps by adding a node: take the edit back with a new one'
    not-plain: it is not a plain file; only plain files can be replaced
    parent-opened: a parent directory now admits more accounts than before; the old content is in {dir}/old
    would-lose-acl: 'the file would lose its ACL: install acl, or the cp of GNU coreutils'
    would-gain-acl: 'the file would get the default ACL of its directory: install the cp of GNU coreutils'
    secrets-closed: its secrets may not be read
    no-secret: this host has no secret {name}
    secret-has-lines: the secret {name} has several lines
    invalid-line: each line must be NAME=VALUE or NAME
    value-has-lines: one of these variables has a value of several lines
    no-copy: 'the host has no copy {copy} of it: write the file with a content, or get it from a backup'
    copy-differs: 'the host''s copy is not the text that the review showed: write the file with a content, or adopt it'
    other-lines: other lines would change than the review showed
    set-opens-file: set cannot give an existing file another owner or group, or a mode that lets others in
    being-changed: another process is changing the file
    secret-needed: 'this host has no secret {name}: add a step before, like {{secret: {name}, do: generate}}'
    special-bits: 'it has a set-user-ID, set-group-ID or sticky bit: give a mode'
    pve-sets-rights: '/etc/pve sets owner and mode itself: leave them out'
    pve-read-only: '/etc/pve is read-only, since this node has no quorum: use another node, or see the runbook quorum'
    just-changed: somebody has changed it just now
    too-large-or-changing: it is too large, or another process is changing the file
    other-settings: the file has other settings there, which would be lost
    still-there: it is still there
    differs: the file differs from what was written
    acl-lost: it has lost its ACL
    grown-too-large: 'the file has grown too large to keep a copy: move it away'
  output:
    corosync-back: the old settings are back, with config_version {version}; that line shows as drift until you adopt it
    mounts-see-old-file: its owner, mode or ACL has changed, so containers that mount it see the new file only after a restart
    changed-again: the file had been changed again; that version is in {dir}/found
    new-file-removed: the new file is removed again
    file-restored: the old file is back
