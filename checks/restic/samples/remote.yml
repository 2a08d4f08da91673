about: a remote repository has no directory here
origin: written
now: '2026-11-22T02:51:34Z'
params:
  restic_repos: [sftp:nas:/restic]
samples:
  snapshots:
    each:
    - name: sftp:nas:/restic
      exit: 0
      stdout: |
        [{"time":"2026-11-19T02:46:45Z","tree":"7cf56a85bfe9bd1603b525c41c4bf04dadb1187b479c5d01668b23cd421d1b2e","paths":["/srv/data"],"hostname":"store1","username":"root","id":"9d70e180cbd5598d4a3d23d38b6310cf2bf4a8998959cd3e07ad3e0a8e633394","short_id":"9d70e180"},{"time":"2026-11-22T02:51:33.410397111Z","parent":"9d70e180cbd5598d4a3d23d38b6310cf2bf4a8998959cd3e07ad3e0a8e633394","tree":"7cf56a85bfe9bd1603b525c41c4bf04dadb1187b479c5d01668b23cd421d1b2e","paths":["/srv/data"],"hostname":"store1","username":"root","tags":["today"],"id":"ae06bd02722af78243d26810edef6c3d5bfc4e6ed075f4bb6c4ee72033f7b1a0","short_id":"ae06bd02"}]
  data:
    each:
    - {name: "sftp:nas:/restic", exit: 1, stdout: '', stderr: "/usr/bin/find: 'sftp:nas:/restic/data/': No such file or directory\n"}
