about: >-
  directory makes a directory, and link a symbolic link, or gives one another target. mode changes the
  owner, group or mode of a file or directory, but not of what is in it. remove takes away a link or an
  empty directory. The directory above must exist, and must not be reached through a link.
object: {name: PATH, pattern: '/.+', help: an absolute path}
verbs: [directory, link, mode, remove]
does: {directory: make the directory, link: make the link, mode: set the owner or mode of, remove: remove}
as_root: [link, mode]
params:
  owner: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*|@home', help: 'a name or number; root for a new directory. "@home" gives a new directory in /home/NAME to the owner of that directory'}
  group: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; root for a new directory'}
  mode: {pattern: '[0-3][0-7]{3}', help: 'like "0750", in quotes; 0755 for a new directory'}
  to: {pattern: '.+', help: 'the target of a link: an absolute path, or one without . and ..'}
  new: {pattern: 'yes', help: 'yes, if the directory must not exist yet; the review can then show what is put into it in a closed directory'}
include: paths
facts:
  note:
    new-directory: 'a new directory: {owner}:{group}, {mode}'
    now-link: now a link to {target}
    now: now {owner}:{group}, {mode}
    unless-empty: it stays unless it is empty by then
    unchanged: it stays as it is
  warn:
    becomes-readable: EVERYBODY can then read it, the agent too
    becomes-enterable: EVERYBODY can then enter it, the agent too
    unread: 'NOT SHOWN AND NOT BOUND: to see what is there now, add `read {path}` to the boundary'
  rollback:
    directory-removed: a new directory is removed, if it is empty
    mode-back: the present owner and mode come back
    as-before: the path is as before
  refusal:
    special-file: the path is not a file, directory or link
    other-rights: 'the path exists with another owner or mode: use do: mode'
    file-with-special-bits: a file may not have a set-user-ID, set-group-ID or sticky bit
    link-has-no-mode: 'it is a link, which has no mode: name its target'
    is-file: 'it is a file: remove it with a file step'
    absent: it does not exist
    not-new: 'it exists already: choose another name. To start a Compose project that is there, propose {{compose: DIR, do: up}}'
    name-taken-by-file: a file of another type has that name
    has-acl: 'the path has an ACL, which a rollback would not bring back: use a command step'
    has-capabilities: 'the path has capabilities, which a new owner or group would take away: use a command step'
    neither-file-nor-directory: the path is not a file or directory
    kernel-path: path steps do not work in /dev, /proc, /sys or /etc/pve
    path-params: link needs the param 'to'; mode needs 'owner', 'group' or 'mode'; remove takes no params; only directory takes 'new'
    unknown-user: there is no user {user}
    unknown-group: there is no group {group}
    parent-needed: 'the directory {parent} is missing: add {{path: {parent}, do: directory}}'
    not-empty: it is not empty
    changed-since-start: it has changed since the job began
    path-swapped: somebody has swapped the path during the step
    differs-there: the path has another type, owner, group or ACL there, or a stricter mode
    name-taken-now: a file of another type has that name now
  output:
    not-empty-stays: it is not empty, so it stays
    target-missing: its target does not exist
    replaced-stays: another file has replaced the path, and stays as it is
