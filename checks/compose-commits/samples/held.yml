about: a file is in the way, two branches have diverged, a remote has dropped a commit, a shallow checkout has a gap, and a remote does not answer
origin: written
now: 2026-11-22T01:00:00Z
params:
  opsdeck_wording: {file-in-the-way: '{path} is not committed there'}
samples:
  checkouts:
    exit: 0
    stdout: |
      {"directory":"/srv/stacks","lines":["head aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa","ahead 0","behind 1","refused: fact file-in-the-way path=\"wiki/.env\""]}
      {"directory":"/opt/media","lines":["head bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb","ahead 2","behind 1"]}
      {"directory":"/opt/games","lines":["head dddddddddddddddddddddddddddddddddddddddd","ahead 1","behind 0","dropped 1"]}
      {"directory":"/opt/notes","lines":["head eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee","behind 1","history cut"]}
      {"directory":"/opt/tools","lines":["head cccccccccccccccccccccccccccccccccccccccc","ahead 0","behind 0","error fatal: Could not read from remote repository."]}
