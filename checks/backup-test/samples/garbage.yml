about: the output is not a result
origin: written
now: '2027-01-01T02:15:00Z'
params:
  restic_repos: [{name: /srv/restic, test_gb: 20}]
samples:
  restic:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        hello: world
