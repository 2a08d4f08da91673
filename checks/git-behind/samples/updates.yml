about: the only commits that are not pushed are those of image updates
origin: written
now: '2026-11-22T06:30:00Z'
params:
  git_repos: [/srv/stacks, /srv/app]
samples:
  compare:
    each:
    - name: /srv/stacks
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba
        tracked: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        ahead: 1
        behind: 0
        changes: 0
        latest: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        commit1: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba 1795300000 opsdeck: wiki: wiki 1.0 to 1.1
        commit2: 06aa4f5bc0ff11103fe5461f0393a901226f3321 1795200000 Max: Add the wiki
    - name: /srv/app
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba
        tracked: 16aa4f5bc0ff11103fe5461f0393a901226f3321
        ahead: 2
        behind: 0
        changes: 0
        latest: 16aa4f5bc0ff11103fe5461f0393a901226f3321
        commit1: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba 1795300000 opsdeck: wiki: wiki 1.0 to 1.1
        commit2: 06aa4f5bc0ff11103fe5461f0393a901226f3321 1795200000 Max: Add the wiki
