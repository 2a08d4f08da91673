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
