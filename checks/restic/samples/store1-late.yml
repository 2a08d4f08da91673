about: no snapshot in the last 60 hours
origin: made
now: '2026-11-22T02:51:33Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time":"2026-11-19T02:46:45Z","tree":"7cf56a85bfe9bd1603b525c41c4bf04dadb1187b479c5d01668b23cd421d1b2e","paths":["/srv/data"],"hostname":"store1","username":"root","id":"9d70e180cbd5598d4a3d23d38b6310cf2bf4a8998959cd3e07ad3e0a8e633394","short_id":"9d70e180"}]
