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
