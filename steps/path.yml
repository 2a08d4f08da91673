about: >-
  folder makes a folder, and link a symbolic link, or gives one another target. mode changes the
  owner, group or mode of a file or folder, but not of what is in it. remove takes away a link or an
  empty folder. The folder above must exist, and must not be reached through a link.
object: {name: PATH, pattern: '/.+', help: an absolute path}
verbs: [folder, link, mode, remove]
does: {folder: make the folder, link: make the link, mode: set the owner or mode of, remove: remove}
as_root: [link, mode]
params:
  owner: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; root for a new folder'}
  group: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; root for a new folder'}
  mode: {pattern: '[0-3][0-7]{3}', help: 'like "0750", in quotes; 0755 for a new folder'}
  to: {pattern: '.+', help: 'the target of a link: an absolute path, or one without . and ..'}
include: paths
