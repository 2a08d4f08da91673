about: the new commits of checkouts with Compose projects become proposals, unless they are held back
origin: written
now: '2026-11-22T06:30:00Z'
params:
  git_repos: [/srv/pushed, /srv/fetched, /srv/edited, /srv/held]
  opsdeck_checkouts:
  - {name: /srv/pushed, is_examined: true, head: a67d611}
  - {name: /srv/fetched, is_examined: true, head: a67d611}
  - {name: /srv/edited, is_examined: true, head: a67d611}
  - {name: /srv/held, is_examined: true, head: a67d611, obstacle: it has submodules}
samples:
  compare:
    each:
    - name: /srv/pushed
      exit: 0
      stdout: "branch: main\nremote: origin\nhead: a67d611\ntracked: a67d611\nahead: 0\nbehind: 0\nchanges: 0\nlatest: 0e7c85a\n"
    - name: /srv/fetched
      exit: 0
      stdout: "branch: main\nremote: origin\nhead: a67d611\ntracked: 0e7c85a\nahead: 0\nbehind: 1\nchanges: 0\nlatest: 0e7c85a\n"
    - name: /srv/edited
      exit: 0
      stdout: "branch: main\nremote: origin\nhead: a67d611\ntracked: a67d611\nahead: 0\nbehind: 0\nchanges: 1\nlatest: 0e7c85a\n"
    - name: /srv/held
      exit: 0
      stdout: "branch: main\nremote: origin\nhead: a67d611\ntracked: a67d611\nahead: 0\nbehind: 0\nchanges: 0\nlatest: 0e7c85a\n"
