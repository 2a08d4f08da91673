about: the repository exists
origin: written
now: "2026-11-22T01:00:00Z"
params: {restic_repo: "/srv/restic"}
samples:
  configs:
    exit: 2
    stdout: "/\n/srv/restic/config\n"
