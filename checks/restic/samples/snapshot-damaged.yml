about: restic 0.14, one of three snapshot files overwritten; the exit status is 0
origin: made
now: 2026-11-22T13:40:00Z
params: {restic_repos: [/srv/restic]}
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stderr: "could not load snapshot 10c05635: load <snapshot/10c05635f6>: invalid data returned\n"
      stdout: |
        [{"time":"2026-11-22T12:38:50.467288727Z","tree":"71230aa46ca4d2df64525d500ae969def1b2930ca866bf44bc135fba3c496e83","paths":["/srv/src"],"hostname":"nas","username":"root","id":"77218eec509c7c8f75d788f11e116e64ec64bcc925849b7e111f9c20860609af","short_id":"77218eec"},{"time":"2026-11-22T12:38:51.455226143Z","tree":"7181e8adb956f4f00e22c43ae62e837f517a265b34172bd1d701419596e54027","paths":["/srv/src/f1"],"hostname":"web01","username":"root","tags":["nightly"],"id":"b75ab1f6912b919df202f6ea0b08c84f8e6b644f5aea0e01da08e284f40e96a0","short_id":"b75ab1f6"}]
