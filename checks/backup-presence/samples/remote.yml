about: it is on another host
origin: written
now: "2026-11-22T01:00:00Z"
params: {restic_repo: "sftp:nas:/restic"}
samples:
  configs:
    exit: 2
    stdout: "/\n"
