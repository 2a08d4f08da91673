about: somebody masked a required service
origin: made
now: '2026-11-22T06:12:01Z'
params:
  units:
  - cron
  - nginx.service
samples:
  services:
    exit: 0
    stdout: |
      auditd.service                       not-found inactive dead    auditd.service
      console-getty.service                masked    inactive dead    console-getty.service
      cron.service                         masked    inactive dead    cron.service
      dbus.service                         loaded    active   running D-Bus System Message Bus
      display-manager.service              not-found inactive dead    display-manager.service
      e2scrub_reap.service                 loaded    inactive dead    Remove Stale Online ext4 Metadata Check Snapshots
      emergency.service                    loaded    inactive dead    Emergency Shell
      getty-static.service                 loaded    inactive dead    getty on tty2-tty6 if dbus and logind are not available
      getty@tty1.service                   loaded    inactive dead    Getty on tty1
      initrd-cleanup.service               loaded    inactive dead    Cleaning Up and Shutting Down Daemons
      initrd-parse-etc.service             loaded    inactive dead    Mountpoints Configured in the Real Root
      initrd-switch-root.service           loaded    inactive dead    Switch Root
      initrd-udevadm-cleanup-db.service    loaded    inactive dead    Cleanup udev Database
      kmod-static-nodes.service            loaded    inactive dead    Create List of Static Device Nodes
      modprobe@configfs.service            loaded    inactive dead    Load Kernel Module configfs
      modprobe@dm_mod.service              loaded    inactive dead    Load Kernel Module dm_mod
      modprobe@drm.service                 loaded    inactive dead    Load Kernel Module drm
      modprobe@efi_pstore.service          loaded    inactive dead    Load Kernel Module efi_pstore
      modprobe@fuse.service                loaded    inactive dead    Load Kernel Module fuse
      modprobe@loop.service                loaded    inactive dead    Load Kernel Module loop
      nginx.service                        loaded    active   running A high performance web server and a reverse proxy server
      plymouth-quit-wait.service           not-found inactive dead    plymouth-quit-wait.service
      plymouth-start.service               not-found inactive dead    plymouth-start.service
      rc-local.service                     loaded    inactive dead    /etc/rc.local Compatibility
      rescue.service                       loaded    inactive dead    Rescue Shell
      ssh.service                          loaded    active   running OpenBSD Secure Shell server
      syslog.service                       not-found inactive dead    syslog.service
      systemd-ask-password-console.service loaded    inactive dead    Dispatch Password Requests to Console
      systemd-ask-password-wall.service    loaded    inactive dead    Forward Password Requests to Wall
      systemd-binfmt.service               loaded    inactive dead    Set Up Additional Binary Formats
      systemd-firstboot.service            loaded    inactive dead    First Boot Wizard
      systemd-fsck-root.service            loaded    inactive dead    File System Check on Root Device
      systemd-fsckd.service                loaded    inactive dead    File System Check Daemon to report status
      systemd-initctl.service              loaded    inactive dead    initctl Compatibility Daemon
      systemd-journal-flush.service        loaded    active   exited  Flush Journal to Persistent Storage
      systemd-journald.service             loaded    active   running Journal Service
      systemd-logind.service               loaded    active   running User Login Management
      systemd-machine-id-commit.service    loaded    inactive dead    Commit a transient machine-id on disk
      systemd-modules-load.service         masked    inactive dead    systemd-modules-load.service
      systemd-network-generator.service    loaded    active   exited  Generate network units from Kernel command line
      systemd-networkd.service             loaded    active   running Network Configuration
      systemd-pcrphase-initrd.service      loaded    inactive dead    TPM2 PCR Barrier (initrd)
      systemd-pcrphase-sysinit.service     loaded    inactive dead    TPM2 PCR Barrier (Initialization)
      systemd-pcrphase.service             loaded    inactive dead    TPM2 PCR Barrier (User)
      systemd-pstore.service               loaded    inactive dead    Platform Persistent Storage Archival
      systemd-random-seed.service          loaded    inactive dead    Load/Save Random Seed
      systemd-remount-fs.service           loaded    active   exited  Remount Root and Kernel File Systems
      systemd-repart.service               loaded    inactive dead    Repartition Root Disk
      systemd-sysctl.service               loaded    active   exited  Apply Kernel Variables
      systemd-sysext.service               loaded    inactive dead    Merge System Extension Images into /usr/ and /opt/
      systemd-sysusers.service             loaded    active   exited  Create System Users
      systemd-tmpfiles-clean.service       loaded    inactive dead    Cleanup of Temporary Directories
      systemd-tmpfiles-setup-dev.service   loaded    active   exited  Create Static Device Nodes in /dev
      systemd-tmpfiles-setup.service       loaded    active   exited  Create System Files and Directories
      systemd-udev-settle.service          not-found inactive dead    systemd-udev-settle.service
      systemd-udev-trigger.service         not-found inactive dead    systemd-udev-trigger.service
      systemd-udevd.service                not-found inactive dead    systemd-udevd.service
      systemd-update-done.service          not-found inactive dead    systemd-update-done.service
      systemd-update-utmp-runlevel.service loaded    inactive dead    Record Runlevel Change in UTMP
      systemd-update-utmp.service          loaded    active   exited  Record System Boot/Shutdown in UTMP
      systemd-user-sessions.service        loaded    active   exited  Permit User Sessions
      systemd-vconsole-setup.service       not-found inactive dead    systemd-vconsole-setup.service
  shown:
    exit: 0
    stdout: |
      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-tmpfiles-setup.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-journald.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-sysusers.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-user-sessions.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=ssh.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=enabled

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-network-generator.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=enabled

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-tmpfiles-setup-dev.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-journal-flush.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=dbus.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-update-utmp.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-logind.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-sysctl.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=static

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-networkd.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=enabled

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=nginx.service
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=enabled

      Result=success
      NRestarts=0
      ExecMainStartTimestamp=Sun 2026-11-22 06:00:19 UTC
      ExecMainStatus=0
      Id=systemd-remount-fs.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      UnitFileState=enabled-runtime

      Masked=systemd-modules-load.service

      Masked=apt-daily-upgrade.timer

      Masked=systemd-timesyncd.service

      Masked=systemd-resolved.service

      Masked=console-getty.service

      Masked=systemd-networkd-wait-online.service

      Masked=fstrim.timer

      Masked=e2scrub_all.timer

      Masked=dpkg-db-backup.timer

      Masked=apt-daily.timer

      Masked=getty.target

      Masked=cron.service

      Masked=cryptdisks.service

      Masked=rc.service

      Masked=x11-common.service

      Masked=cryptdisks-early.service

      Masked=sudo.service

      Masked=rcS.service

      Masked=hwclock.service
reference:
  units: |
    nginx.service
    ssh.service
    systemd-network-generator.service
    systemd-networkd.service
    systemd-remount-fs.service
