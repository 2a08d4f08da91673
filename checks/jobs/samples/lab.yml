about: the faults and backup jobs of tests/lab/test_jobs.sh
origin: made
now: '2027-01-01T02:23:46Z'
samples:
  cron:
    exit: 0
    stdout: |
      type=daemon
      state=running
      level=15
      logged=1798769635.469016

      type=cron
      program=run-parts
      file=/etc/crontab
      account=root
      packaged=1
      period=3600
      last=1798769821
      results=0

      type=cron
      program=run-parts
      file=/etc/crontab
      account=root
      packaged=1
      period=86400

      type=cron
      program=run-parts
      file=/etc/crontab
      account=root
      packaged=1
      period=604800

      type=cron
      program=run-parts
      file=/etc/crontab
      account=root
      packaged=1
      period=2678400

      type=cron
      program=true
      file=/etc/cron.d/cut
      account=root
      period=86400
      obstacle=cron ignores its file (missing newline)

      type=cron
      program=e2scrub_all_cron
      file=/etc/cron.d/e2scrub_all
      account=root
      packaged=1
      period=604800

      type=cron
      program=e2scrub_all
      file=/etc/cron.d/e2scrub_all
      account=root
      packaged=1
      period=86400

      type=cron
      program=rsnapshot
      file=/etc/cron.d/rsnapshot
      account=root
      backup=rsnapshot
      period=86400

      type=cron
      program=restic
      file=/etc/cron.d/save-ssh
      account=root
      backup=restic
      period=86400

      type=cron
      program=report
      file=/etc/cron.d/shop
      account=luna
      period=60
      last=1798770181
      results=unknown unknown 0

      type=cron
      program=find
      file=/etc/cron.d/site
      account=www-data
      period=86400

      type=cron
      program=tail
      file=/etc/cron.d/slow
      account=root
      period=60
      single=1
      last=1798770181
      running=1798769701
      results=unknown unknown

      type=cron
      program=find
      file=/etc/cron.d/thumbs
      account=root
      period=604800

      type=cron
      program=wiki-backup
      file=/etc/cron.d/wiki-backup
      account=root
      backup=script
      period=2678400

      type=cron
      program=rclone
      file=/var/spool/cron/crontabs/luna
      account=luna
      backup=rclone
      period=86400
  users:
    exit: 0
    stdout: |
      type=unit
      account=kim
      lingers=1
      Unit=feeds.service
      TimersMonotonic={ OnActiveUSec=1s ; next_elapse=40min 45.144532s }
      LastTriggerUSec=Fri 2027-01-01 02:19:47 UTC
      Result=success
      Id=feeds.timer
      LoadState=loaded
      ActiveState=active
      SubState=elapsed
      FragmentPath=/home/kim/.config/systemd/user/feeds.timer
      UnitFileState=enabled
      InactiveExitTimestamp=Fri 2027-01-01 02:19:46 UTC
      ConditionResult=yes
      AssertResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:46 UTC
      AssertTimestamp=Fri 2027-01-01 02:19:46 UTC

      type=unit
      account=kim
      lingers=1
      Id=feeds.service
      LoadState=loaded
      ActiveState=failed
      SubState=failed
      UnitFileState=static
      FragmentPath=/home/kim/.config/systemd/user/feeds.service
      Type=oneshot
      Restart=no
      Result=exit-code
      ExecMainStatus=1
      ConditionResult=yes
      ConditionTimestamp=Fri 2027-01-01 02:19:47 UTC
      AssertResult=yes
      AssertTimestamp=Fri 2027-01-01 02:19:47 UTC
      InactiveExitTimestamp=Fri 2027-01-01 02:19:47 UTC

      type=unit
      account=robin
      Id=home-backup.timer
      Unit=home-backup.service
      UnitFileState=enabled

      type=unit
      account=robin
      Id=home-backup.service
      backup=restic
