about: >-
  Upgrade, install or remove Debian packages with apt, or refresh the package lists. The name all
  stands for every package, with upgrade, full-upgrade and refresh; with upgrade, security stands for the security updates.
  An upgrade installs new dependencies, but
  removes nothing; full-upgrade also removes what is in the way. The review shows apt's simulation, and exactly
  those versions are installed. So a refresh or a new source needs a proposal of its own. Edited
  configuration files are kept, and a revert leaves those that the packages brought. A rollback needs the old versions in the archive.
object:
  name: NAME
  pattern: '[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?(,[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?)*'
  help: the name of a package, or a list of them
verbs: [upgrade, full-upgrade, install, remove, refresh]
does: {upgrade: upgrade, full-upgrade: 'upgrade, with removals,', install: install, remove: remove, refresh: refresh the package lists for}
destructive: [remove, full-upgrade]
as_root: [install]
timer: [install, remove]
params:
  version: {pattern: '[0-9][A-Za-z0-9.+:~-]*', help: 'in quotes; by default apt chooses'}
  except:
    pattern: '[a-z0-9][a-z0-9.+:-]*(,[a-z0-9][a-z0-9.+:-]*)*'
    help: packages that an upgrade of all leaves alone, with the others from their source
  offer:
    pattern: '[0-9]{1,16}'
    help: a number that the server gives to an upgrade of all, which then keeps the versions of its first review, and restarts services
  daily: {pattern: 'true', help: 'true, to let apt refresh the lists every day from now on'}
timeout: 30m
interruptible: false
include: [node, services]
