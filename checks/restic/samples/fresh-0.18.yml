about: restic 0.18, one snapshot
origin: made
now: '2026-11-22T07:30:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time":"2026-11-22T07:23:57.361053628Z","tree":"1758000522cc836002a293a4d0fae546837f05e4edf48e11e89c1116994c2996","paths":["/srv/data"],"hostname":"nas","username":"root","program_version":"restic 0.18.0","summary":{"backup_start":"2026-11-22T07:23:57.361053628Z","backup_end":"2026-11-22T07:23:57.984121968Z","files_new":1,"files_changed":0,"files_unmodified":0,"dirs_new":2,"dirs_changed":0,"dirs_unmodified":0,"data_blobs":1,"tree_blobs":3,"data_added":1083,"data_added_packed":980,"total_files_processed":1,"total_bytes_processed":29},"id":"6a3e4856505f22ddc37fcd339cb295f3cf8e6d5e6e8ce6c8cca5b724053804eb","short_id":"6a3e4856"}]
