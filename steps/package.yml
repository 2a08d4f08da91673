about: >-
  Upgrade, install or remove Debian packages with apt, or refresh the package lists. The name all
  stands for every package, with upgrade and refresh. On a Proxmox node, an upgrade of all is
  apt's dist-upgrade, which may remove packages. The review shows apt's simulation, and exactly
  those versions are installed. So a refresh or a new source needs a proposal of its own. Edited
  configuration files are kept, and a revert leaves those that the packages brought. A rollback needs the old versions in the archive.
object:
  name: NAME
  pattern: '[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?(,[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?)*'
  help: the name of a package, or a list of them
verbs: [upgrade, install, remove, refresh]
does: {upgrade: upgrade, install: install, remove: remove, refresh: refresh the package lists for}
destructive: [remove]
as_root: [install]
timer: [install, remove]
params:
  version: {pattern: '[0-9][A-Za-z0-9.+:~-]*', help: 'in quotes; by default apt chooses'}
timeout: 30m
interruptible: false
include: node
