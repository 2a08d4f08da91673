about: >-
  Upgrade, install or remove Debian packages with apt, or refresh the package lists. The name all
  stands for every package, with upgrade, full-upgrade and refresh; with upgrade, security stands for the security updates.
  An upgrade installs new dependencies, but
  removes nothing; full-upgrade also removes what is in the way. The review shows apt's simulation, and exactly
  those versions are installed. So a new source, or a refresh before an upgrade, needs a proposal of its own. Edited
  configuration files are kept, and a revert leaves those that the packages brought. The host keeps the files of old versions for a rollback.
object:
  name: NAME
  pattern: '[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?(,[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?)*'
  help: the name of a package, or a list of them
verbs: [upgrade, full-upgrade, install, remove, refresh, revert]
does: {upgrade: upgrade, full-upgrade: 'upgrade, with removals,', install: install, remove: remove, refresh: refresh the package lists for, revert: take back the update of}
destructive: [remove, full-upgrade]
as_root: [install, revert]
timer: [install, remove]
params:
  version: {pattern: '[0-9][A-Za-z0-9.+:~-]*', help: 'in quotes; by default apt chooses'}
  except:
    pattern: '[a-z0-9][a-z0-9.+:-]*(,[a-z0-9][a-z0-9.+:-]*)*'
    help: packages that an upgrade of all leaves alone, with the others from their source
  offer:
    pattern: '[0-9]{1,16}'
    help: a number that the server gives to an upgrade of all, which then keeps the versions of its first review, and restarts services
  update: {pattern: '[0-9a-f]{16}', help: 'the update that a revert takes back; {revert: P-N} fills it in'}
  daily: {pattern: 'true', help: 'true, to let apt refresh the lists every day from now on'}
timeout: 30m
interruptible: false
include: [node, services, package_files, package_revert, package_kernels, package_modules]
facts:
  note:
    restarts: 'the services that use it are restarted, at present: {units}'
    reloads: 'these services are reloaded: {units}'
    not-restarted: 'these may be jobs, are barred, or are not safe to restart, so they keep the old files until you restart them: {units}'
    until-reboot: 'these services keep the old files until a reboot: {units}'
    related: 'services from the same source, which may use it too: {units}'
    held: 'held packages, not touched: {packages}'
    partial-revert: a revert removes only {packages}
    revert-keeps-files: a revert leaves the new configuration files that the packages bring, with any text that this change gives them
    offer-number: the number after offer= only identifies this set of versions
    scripts-restart: the scripts of the new packages may restart other services
    own-lists: the host's package lists are missing or too old for this, so the step has fetched its own
    daily-refresh: apt will refresh the lists every day, until you remove {file}
  warn:
    may-need-restart: 'services that use it, and may need a restart: {units}'
    edited: 'edited configuration, which is kept: {files}'
    needs-reboot: a reboot will be needed for {packages}
    may-need-reboot: a reboot may be needed for {packages}
    removes: apt REMOVES {packages}
    kept-back: 'KEPT BACK by a hold, by dependencies or by this step (name them in a step to learn why): {packages}'
    old-versions-lost: 'NO ROLLBACK: neither the host nor the archive has the files of {versions}'
    needs-archive: 'the host could not fetch these files, or has no room for them, so the way back may need the archive: {versions}'
    changed-since: 'NOT REVERTED, since they have changed again; revert that change first: {packages}'
    on-hold: 'NOT REVERTED, since they are on hold; run `apt-mark unhold` first: {packages}'
    files-missing: 'NOT REVERTED, since old files of their sources are gone: {packages}'
    additions-stay: 'these came with the update, but stay, since they are in use: {packages}'
    data-converted: 'the old version may not read, or may DAMAGE, data that the new one has converted: {packages}'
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
  refusal:
    apt-may-not-remove: 'apt: {error}; to allow that, use do: full-upgrade for all, or do: install'
    lists-not-fetched: 'the package lists cannot serve this, and apt cannot fetch new ones: {error}; check the name and that source'
    no-room-for-lists: 'the package lists cannot serve this, and new ones need 512 MiB free in {directory}: check the name, or make room'
    apt-unknown-package: 'apt: {error}; check the name, and that the host reaches a source that has it'
    apt-downgrade: 'that version is older than the installed one: to go back, revert its update, as in `opsdeck proposal revert P-12 NAME`'
    revert-params: 'update goes only with do: revert, which takes no version: propose {{revert: P-N}} instead'
    unknown-update: 'the host has no record of this update: install the old versions with `apt-get install NAME=VERSION`'
    not-in-update: '{package} was not part of this update'
    revert-changes-more: 'apt would change {package} too: name it as well, or revert the change that brought it first'
    revert-does-not-fit: 'the old versions do not fit the other packages ({problem}): name that package as well, or name only those that you need back'
    removes-running-kernel: '{package} is the running kernel: boot another one first'
    removes-pinned-kernel: '{package} is pinned for the next boot: remove the pin first'
    changed-again: '{package} has gone on to {version} since this change: revert that update first, or keep the host as it is'
    apt-error: 'apt: {error}'
    exception-needed: 'apt cannot upgrade the other packages without changing {package}: name them instead of all'
    cannot-download: 'the reviewed versions cannot be downloaded: refresh the package lists'
    stale-lists: 'the package lists name files that the archive no longer has: run `opsdeck sweep`, and review the updates again'
    version-of-several: a version needs a single package
    wrong-version: '{package} is {found}, not {wanted}'
    boot-full: '{space:fact}: remove a kernel that you do not use, or other files there'
    boot-has-old-kernels: '{space:fact}: remove kernels that apt no longer needs, with `echo ''{{title: Remove old kernels, reason: /boot is full, runbook: disk, steps: [{{package: [{packages}], do: remove, host: {host}}}]}}'' | opsdeck proposal new -`'
    only-all: '{verb} takes only the name all'
    upgrade-only-params: offer and except are only for an upgrade of all
    needs-full-upgrade: 'a Proxmox node needs full upgrades: upgrade all instead'
    removes-proxmox: 'apt would remove {package}, and so Proxmox itself: check that the package sources of Debian and Proxmox are complete and for the same release'
    removes-package: 'apt would remove {package}: to allow that, use do: full-upgrade'
    changes-barred: 'apt would change {package}, which a never line of the boundary bars: name it in the step, or hold it'
    removes-unnamed: 'apt would remove {package} too: name it in the step'
    no-apt: this host has no apt
    dpkg-unfinished: 'dpkg has not finished {package}: run `dpkg --configure -a` there'
    other-packages: 'apt would install other packages instead: install those first'
    unreviewed-change: apt would now change {package} in a way that was not reviewed
    old-version-missing: the archive no longer has {package} {version}, and the host has not kept it, so apt needs another source for it
    rollback-changes-more: the rollback would change {package} too
    service-barred: the boundary bars {unit}
    service-broken: '{unit} does not start with the new packages'
    job-running: 'the job {unit} is still running: try again when it has ended'
  output:
    now-removed: '{package} is removed (was {old})'
    now-installed: '{package} is {new} (new)'
    now-changed: '{package} is {new} (was {old})'
    others-restarted: 'other services that were started or restarted meanwhile: {units}'
    apt-failed: 'apt failed: {error}'
    no-daily-refresh: NO DAILY REFRESH until apt-daily.timer is started
    reboot-needed: A REBOOT IS NEEDED
    no-longer-running: '{unit} IS NO LONGER RUNNING'
    left-running: '{unit} was not restarted by the package'
    conffile-kept: '{file} was kept: compare it with its .dpkg-dist'
    not-kept: 'the host has no files of these old versions: {versions}'
    versions-restored: the old versions are back
    unit-stays-stopped: '{unit} was stopped after the change, and stays stopped'
    runs-old-version: '{unit} runs the old version again'
    service-restarted: '{unit} was restarted'
    service-reloaded: '{unit} was reloaded'
    service-started-again: '{unit} was stopped by its package, and was started again'
    service-disabled-again: '{unit} was enabled by a package, and is disabled again'
    not-refreshed: 'NOT REFRESHED: {source}: repair or remove this source; apt-get update says why'
  part:
    efi-partition: the EFI partition {uuid}
    boot-space: '{place:fact} has {free} MB free, but the new kernel needs about {needed} MB'
