about: only root can read the file, and the boundary has no line for it
origin: made
now: "2026-12-29T03:30:00Z"
secrets: [Zq81hunterX]
samples:
  tree:
    exit: 0
    stdout: |
      opsdeck-host 1
      entry closed 8180 0 0 /srv/wiki/compose.yaml
      id 8a2f4ad6e19006bb /srv/wiki/compose.yaml
      end
  projects:
    exit: 0
    stdout: |
      [{"Name":"wiki","Status":"running(1)","ConfigFiles":"/srv/wiki/compose.yaml"}]
reference:
  compose-files: |
    # nothing
