about: the only commits that are not pushed are those of image updates, or their merge with the remote's
origin: written
now: '2026-11-22T06:30:00Z'
params:
  git_repos: [/srv/stacks, /srv/app, /srv/merged, /srv/diverged, /srv/conflict]
  opsdeck_checkouts:
  - {name: /srv/diverged, is_examined: true, head: 9a524b5, conflicts: false}
  - {name: /srv/conflict, is_examined: true, head: 9a524b5, conflicts: true}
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
        by_opsdeck: 1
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
        by_opsdeck: 1
        changes: 0
        latest: 16aa4f5bc0ff11103fe5461f0393a901226f3321
        commit1: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba 1795300000 opsdeck: wiki: wiki 1.0 to 1.1
        commit2: 06aa4f5bc0ff11103fe5461f0393a901226f3321 1795200000 Max: Add the wiki
    - name: /srv/merged
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba
        tracked: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        ahead: 2
        behind: 0
        by_opsdeck: 2
        changes: 0
        latest: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        commit1: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba 1795300000 opsdeck: Merge: Add the wiki
        commit2: 06aa4f5bc0ff11103fe5461f0393a901226f3321 1795200000 Max: Add the wiki
    - name: /srv/diverged
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba
        tracked: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        ahead: 1
        behind: 1
        by_opsdeck: 1
        changes: 0
        latest: 06aa4f5bc0ff11103fe5461f0393a901226f3321
    - name: /srv/conflict
      exit: 0
      stdout: |
        branch: main
        remote: origin
        head: 9a524b5fa6a2aa2180017ac3b41b9b08c949e7ba
        tracked: 06aa4f5bc0ff11103fe5461f0393a901226f3321
        ahead: 1
        behind: 1
        by_opsdeck: 1
        changes: 0
        latest: 06aa4f5bc0ff11103fe5461f0393a901226f3321
