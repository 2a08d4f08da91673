about: >-
  directory makes a directory, and link a symbolic link, or gives one another target. mode changes the
  owner, group or mode of a file or directory, but not of what is in it. remove takes away a link or an
  empty directory. The directory above must exist, and must not be reached through a link.
object: {name: PATH, pattern: '/.+', help: an absolute path}
verbs: [directory, link, mode, remove]
does: {directory: make the directory, link: make the link, mode: set the owner or mode of, remove: remove}
as_root: [link, mode]
params:
  owner: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; root for a new directory'}
  group: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; root for a new directory'}
  mode: {pattern: '[0-3][0-7]{3}', help: 'like "0750", in quotes; 0755 for a new directory'}
  to: {pattern: '.+', help: 'the target of a link: an absolute path, or one without . and ..'}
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
