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
facts:
  note:
    restarts: 'the services that use it are restarted, at present: {units}'
    reloads: 'these services are reloaded: {units}'
    not-restarted: 'these may be jobs, or are barred, so they keep the old files until you restart them: {units}'
    until-reboot: 'these services keep the old files until a reboot: {units}'
    related: 'services from the same source, which may use it too: {units}'
    held: 'held packages, not touched: {packages}'
    partial-revert: a revert removes only {packages}
    revert-keeps-files: a revert leaves the new configuration files that the packages bring, with any text that this change gives them
    offer-number: the number after offer= only identifies this set of versions
    scripts-restart: the scripts of the new packages may restart other services
    daily-refresh: apt will refresh the lists every day, until you remove {file}
  warn:
    may-need-restart: 'services that use it, and may need a restart: {units}'
    edited: 'edited configuration, which is kept: {files}'
    needs-reboot: a reboot will be needed for {packages}
    may-need-reboot: a reboot may be needed for {packages}
    removes: apt REMOVES {packages}
    kept-back: 'KEPT BACK by a hold, by dependencies or by this step (name them in a step to learn why): {packages}'
    old-versions-lost: 'NO ROLLBACK: the package lists do not have {versions}'
    converts-data: data may be converted by {packages}
    dpkg-locked: apt waits up to 60 s for the dpkg lock, held by process {pid} {program}
    reboot-pending: the host already needs a reboot
    partial-upgrade: Proxmox expects all packages of a node to be upgraded together
    nothing-to-do: apt has nothing to do
  rollback:
    lists-stay: the lists stay refreshed
    old-versions-back: the old versions are installed, and new packages removed
  manual-rollback:
    rollback-needs-operator: 'a failure is rolled back only by your decision, since data may be converted by: {packages}'
