about: the file of a project is not watched
origin: made
now: "2026-12-29T03:30:00Z"
samples:
  tree:
    exit: 0
    stdout: |
      end
  projects:
    exit: 0
    stdout: |
      [{"Name":"wiki","Status":"running(1)","ConfigFiles":"/srv/wiki/compose.yaml"}]
reference:
  compose-files: |
    # nothing
