about: the faults and backup jobs of tests/lab/test_jobs.sh, without the services that no timer starts
origin: made
now: '2027-01-01T02:23:48Z'
samples:
  timers:
    exit: 0
    stdout: |
      [{"next":1798770533460896,"left":1798770533460896,"last":0,"passed":0,"unit":"systemd-tmpfiles-clean.timer","activates":"systemd-tmpfiles-clean.service"},{"next":1798773000000000,"left":1798773000000000,"last":0,"passed":0,"unit":"profile-main.timer","activates":"profile-main.service"},{"next":1798785253039191,"left":1798785253039191,"last":0,"passed":0,"unit":"apt-daily-upgrade.timer","activates":"apt-daily-upgrade.service"},{"next":1798797834291488,"left":1798797834291488,"last":0,"passed":0,"unit":"apt-daily.timer","activates":"apt-daily.service"},{"next":1798848000000000,"left":1798848000000000,"last":0,"passed":0,"unit":"busy.timer","activates":"busy.service"},{"next":1798848000000000,"left":1798848000000000,"last":0,"passed":0,"unit":"dpkg-db-backup.timer","activates":"dpkg-db-backup.service"},{"next":1798945816348416,"left":1798945816348416,"last":0,"passed":0,"unit":"e2scrub_all.timer","activates":"e2scrub_all.service"},{"next":1799020800000000,"left":1799020800000000,"last":0,"passed":0,"unit":"photos.timer","activates":"photos.service"},{"next":1815448200000000,"left":1815448200000000,"last":0,"passed":0,"unit":"ldap-backup.timer","activates":"ldap-backup.service"},{"next":1815448200000000,"left":1815448200000000,"last":0,"passed":0,"unit":"once.timer","activates":"once.service"},{"next":1815448200000000,"left":1815448200000000,"last":0,"passed":0,"unit":"usb-backup.timer","activates":"usb-backup.service"},{"next":null,"left":null,"last":0,"passed":0,"unit":"forgotten.timer","activates":"forgotten.service"},{"next":null,"left":null,"last":0,"passed":0,"unit":"fstrim.timer","activates":"fstrim.service"},{"next":null,"left":null,"last":1798769709001364,"passed":1798769709001364,"unit":"mirror.timer","activates":"mirror.service"},{"next":null,"left":null,"last":1798769987201326,"passed":1798769987201326,"unit":"needy.timer","activates":"needy.service"},{"next":null,"left":null,"last":0,"passed":0,"unit":"no-first-run.timer","activates":"no-first-run.service"}]
  units:
    exit: 0
    stdout: |
      apt-daily-upgrade.timer      loaded active   waiting Daily apt upgrade and clean activities
      apt-daily.timer              loaded active   waiting Daily apt download activities
      busy.timer                   loaded active   waiting busy.timer
      dpkg-db-backup.timer         loaded active   waiting Daily dpkg database backup timer
      e2scrub_all.timer            loaded active   waiting Periodic ext4 Online Metadata Check for All Filesystems
      forgotten.timer              loaded inactive dead    forgotten.timer
      fstrim.timer                 loaded inactive dead    Discard unused blocks once a week
      ldap-backup.timer            loaded active   waiting ldap-backup.timer
      mirror.timer                 loaded active   running mirror.timer
      needy.timer                  loaded active   elapsed needy.timer
      no-first-run.timer           loaded active   elapsed no-first-run.timer
      once.timer                   loaded active   waiting once.timer
      photos.timer                 loaded active   waiting photos.timer
      profile-main.timer           loaded active   waiting profile-main.timer
      systemd-tmpfiles-clean.timer loaded active   waiting Daily Cleanup of Temporary Directories
      usb-backup.timer             loaded active   waiting usb-backup.timer
  shown:
    exit: 0
    stdout: |
      TimersCalendar={ OnCalendar=Mon *-*-* 00:00:00 ; next_elapse=Mon 2027-01-04 00:00:00 UTC }
      NextElapseUSecRealtime=Mon 2027-01-04 00:00:00 UTC
      LastTriggerUSec=
      Result=success
      Id=photos.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/etc/systemd/system/photos.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:13 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:13 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:13 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=dpkg-db-backup.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/lib/systemd/system/dpkg-db-backup.service
      UnitFileState=static
      InactiveExitTimestamp=Fri 2027-01-01 02:14:11 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:11 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:11 UTC

      TimersCalendar={ OnCalendar=*-*-* 00:00:00 ; next_elapse=Sat 2027-01-02 00:00:00 UTC }
      NextElapseUSecRealtime=Sat 2027-01-02 00:00:00 UTC
      LastTriggerUSec=
      Result=success
      Id=busy.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/etc/systemd/system/busy.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:13 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:13 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:13 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=once.service
      LoadState=loaded
      ActiveState=active
      SubState=exited
      FragmentPath=/etc/systemd/system/once.service
      UnitFileState=static
      InactiveExitTimestamp=Fri 2027-01-01 02:19:45 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:45 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:45 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=fstrim.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/lib/systemd/system/fstrim.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      TimersCalendar={ OnCalendar=*-*-* 03:10:00 ; next_elapse=Fri 2027-01-01 03:10:00 UTC }
      NextElapseUSecRealtime=Fri 2027-01-01 03:10:00 UTC
      LastTriggerUSec=
      Result=success
      Id=profile-main.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/etc/systemd/system/profile-main.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:13 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:13 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:13 UTC

      Type=oneshot
      Restart=no
      Result=exit-code
      ExecMainStatus=1
      Id=ldap-backup.service
      LoadState=loaded
      ActiveState=failed
      SubState=failed
      FragmentPath=/etc/systemd/system/ldap-backup.service
      UnitFileState=static
      InactiveExitTimestamp=Fri 2027-01-01 02:19:47 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:47 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:47 UTC

      TimersCalendar={ OnCalendar=*-*-* 06,18:00:00 ; next_elapse=Fri 2027-01-01 06:00:00 UTC }
      NextElapseUSecRealtime=Fri 2027-01-01 10:03:54 UTC
      LastTriggerUSec=
      Result=success
      Id=apt-daily.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/lib/systemd/system/apt-daily.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:11 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:11 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:11 UTC

      TimersMonotonic={ OnActiveUSec=2s ; next_elapse=0 }
      NextElapseUSecRealtime=
      LastTriggerUSec=Fri 2027-01-01 02:19:47 UTC
      Result=success
      Id=needy.timer
      LoadState=loaded
      ActiveState=active
      SubState=elapsed
      FragmentPath=/etc/systemd/system/needy.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:19:45 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:45 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:45 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=profile-main.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/etc/systemd/system/profile-main.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      TimersCalendar={ OnCalendar=*-07-13 03:10:00 ; next_elapse=Tue 2027-07-13 03:10:00 UTC }
      NextElapseUSecRealtime=Tue 2027-07-13 03:10:00 UTC
      LastTriggerUSec=
      Result=success
      Id=usb-backup.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/etc/systemd/system/usb-backup.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:19:45 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:45 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:45 UTC

      TimersCalendar={ OnCalendar=*-*-* *:*:* ; next_elapse=(null) }
      NextElapseUSecRealtime=
      LastTriggerUSec=Fri 2027-01-01 02:15:09 UTC
      Result=success
      Id=mirror.timer
      LoadState=loaded
      ActiveState=active
      SubState=running
      FragmentPath=/etc/systemd/system/mirror.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:13 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:13 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:13 UTC

      TimersCalendar={ OnCalendar=Sun *-*-* 03:10:00 ; next_elapse=Sun 2027-01-03 03:10:00 UTC }
      NextElapseUSecRealtime=Sun 2027-01-03 03:10:16 UTC
      LastTriggerUSec=
      Result=success
      Id=e2scrub_all.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/lib/systemd/system/e2scrub_all.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:11 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:11 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:11 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=apt-daily-upgrade.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/lib/systemd/system/apt-daily-upgrade.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=forgotten.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/etc/systemd/system/forgotten.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=no-first-run.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/etc/systemd/system/no-first-run.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=busy.service
      LoadState=loaded
      ActiveState=activating
      SubState=start
      FragmentPath=/etc/systemd/system/busy.service
      UnitFileState=static
      InactiveExitTimestamp=Fri 2027-01-01 02:14:13 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:13 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:13 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=systemd-tmpfiles-clean.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/lib/systemd/system/systemd-tmpfiles-clean.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=needy.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/etc/systemd/system/needy.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      TimersCalendar={ OnCalendar=*-07-13 03:10:00 ; next_elapse=Tue 2027-07-13 03:10:00 UTC }
      NextElapseUSecRealtime=Tue 2027-07-13 03:10:00 UTC
      LastTriggerUSec=
      Result=success
      Id=once.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/etc/systemd/system/once.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:19:45 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:45 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:45 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=photos.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/etc/systemd/system/photos.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=usb-backup.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/etc/systemd/system/usb-backup.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=Fri 2027-01-01 02:19:45 UTC
      AssertTimestamp=

      TimersCalendar={ OnCalendar=*-*-* 06:00:00 ; next_elapse=Fri 2027-01-01 06:00:00 UTC }
      NextElapseUSecRealtime=Fri 2027-01-01 06:34:13 UTC
      LastTriggerUSec=
      Result=success
      Id=apt-daily-upgrade.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/lib/systemd/system/apt-daily-upgrade.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:11 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:11 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:11 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=apt-daily.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/lib/systemd/system/apt-daily.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      TimersCalendar={ OnCalendar=Mon *-*-* 00:00:00 ; next_elapse=(null) }
      NextElapseUSecRealtime=
      LastTriggerUSec=
      Result=success
      Id=fstrim.timer
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/lib/systemd/system/fstrim.timer
      UnitFileState=enabled
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=Fri 2027-01-01 02:14:11 UTC
      AssertTimestamp=

      TimersCalendar={ OnCalendar=*-07-13 03:10:00 ; next_elapse=Tue 2027-07-13 03:10:00 UTC }
      NextElapseUSecRealtime=Tue 2027-07-13 03:10:00 UTC
      LastTriggerUSec=
      Result=success
      Id=ldap-backup.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/etc/systemd/system/ldap-backup.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:19:45 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:45 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:45 UTC

      TimersMonotonic={ OnUnitActiveUSec=1h ; next_elapse=0 }
      NextElapseUSecRealtime=
      LastTriggerUSec=
      Result=success
      Id=no-first-run.timer
      LoadState=loaded
      ActiveState=active
      SubState=elapsed
      FragmentPath=/etc/systemd/system/no-first-run.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:19:45 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:45 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:45 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=mirror.service
      LoadState=loaded
      ActiveState=activating
      SubState=start
      FragmentPath=/etc/systemd/system/mirror.service
      UnitFileState=static
      InactiveExitTimestamp=Fri 2027-01-01 02:15:09 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:15:09 UTC
      AssertTimestamp=Fri 2027-01-01 02:15:09 UTC

      TimersMonotonic={ OnUnitActiveUSec=1d ; next_elapse=0 }
      TimersMonotonic={ OnBootUSec=15min ; next_elapse=49min 51.336821s }
      NextElapseUSecRealtime=
      LastTriggerUSec=
      Result=success
      Id=systemd-tmpfiles-clean.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/lib/systemd/system/systemd-tmpfiles-clean.timer
      UnitFileState=static
      InactiveExitTimestamp=Fri 2027-01-01 02:13:55 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:13:55 UTC
      AssertTimestamp=Fri 2027-01-01 02:13:55 UTC

      TimersCalendar={ OnCalendar=*-07-13 03:10:00 ; next_elapse=(null) }
      NextElapseUSecRealtime=
      LastTriggerUSec=
      Result=success
      Id=forgotten.timer
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/etc/systemd/system/forgotten.timer
      UnitFileState=enabled
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      TimersCalendar={ OnCalendar=*-*-* 00:00:00 ; next_elapse=Sat 2027-01-02 00:00:00 UTC }
      NextElapseUSecRealtime=Sat 2027-01-02 00:00:00 UTC
      LastTriggerUSec=
      Result=success
      Id=dpkg-db-backup.timer
      LoadState=loaded
      ActiveState=active
      SubState=waiting
      FragmentPath=/lib/systemd/system/dpkg-db-backup.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:14:11 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:14:11 UTC
      AssertTimestamp=Fri 2027-01-01 02:14:11 UTC

      Type=oneshot
      Restart=no
      Result=success
      ExecMainStatus=0
      Id=e2scrub_all.service
      LoadState=loaded
      ActiveState=inactive
      SubState=dead
      FragmentPath=/lib/systemd/system/e2scrub_all.service
      UnitFileState=static
      InactiveExitTimestamp=
      ConditionResult=no
      AssertResult=no
      ConditionTimestamp=
      AssertTimestamp=

      Id=photos.service
      User=
      program=kopia
      backup=kopia

      Id=busy.service
      User=
      program=sleep

      Id=profile-main.service
      User=
      program=resticprofile
      backup=resticprofile

      Id=apt-daily.service
      User=
      program=apt.systemd.daily

      Id=needy.service
      User=
      program=true

      Id=usb-backup.service
      User=
      program=true
      backup=script

      Id=mirror.service
      User=
      program=sh

      Id=e2scrub_all.service
      User=
      program=e2scrub_all

      Id=once.service
      User=
      program=true

      Id=apt-daily-upgrade.service
      User=
      program=apt.systemd.daily

      Id=fstrim.service
      User=
      program=fstrim

      Id=ldap-backup.service
      User=
      program=false
      backup=script

      Id=no-first-run.service
      User=
      program=true

      Id=systemd-tmpfiles-clean.service
      User=

      Id=forgotten.service
      User=
      program=true

      Id=dpkg-db-backup.service
      User=
      program=dpkg-db-backup
reference:
  timers: |
    apt-daily-upgrade.timer apt-daily-upgrade.service
    apt-daily.timer apt-daily.service
    busy.timer busy.service
    dpkg-db-backup.timer dpkg-db-backup.service
    e2scrub_all.timer e2scrub_all.service
    ldap-backup.timer ldap-backup.service
    mirror.timer mirror.service
    needy.timer needy.service
    no-first-run.timer no-first-run.service
    off forgotten.timer forgotten.service
    off fstrim.timer fstrim.service
    once.timer once.service
    photos.timer photos.service
    profile-main.timer profile-main.service
    systemd-tmpfiles-clean.timer systemd-tmpfiles-clean.service
    usb-backup.timer usb-backup.service
