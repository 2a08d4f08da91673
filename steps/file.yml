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
  owner: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; unchanged by default, root for a new file'}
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
    old-content: it gets the content that it had on {time}, with the secrets of that time
    host-name: the host takes this name at once; /etc/hosts should have it too
    variables: it has the variables {names}
  warn:
    corosync-everywhere: corosync loads it on ALL NODES at once
    becomes-readable: EVERYBODY on the host can then read it, with any secret in it
    removed-unseen: if a package brings this file, it is removed unseen
    nothing-to-remove: it does not exist, so there is nothing to remove; if it is watched, its reference is dropped
    replaced-unseen: if a package brings this file, that text is replaced unseen; by default, it keeps its owner and mode
    other-tool: 'its first lines say that another tool writes it: change it there too, or this change may be lost'
    tracked-by-git: 'git tracks it in {directory}: commit the change there too, or the next deployment may undo it'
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
