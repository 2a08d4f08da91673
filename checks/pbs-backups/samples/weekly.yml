about: a weekly group beside a daily one; both are on time
origin: written
now: '2026-12-25T07:00:00Z'
params: {pbs_repository: 'audit@pbs!ro@pbs.example:main', pbs_password_file: /etc/pbs-token}
samples:
  snapshots:
    exit: 0
    stdout: |
      [{"backup-type": "vm", "backup-id": "101", "backup-time": 1798167600, "size": 8589934592},
       {"backup-type": "vm", "backup-id": "101", "backup-time": 1798081200, "size": 8589934592},
       {"backup-type": "vm", "backup-id": "101", "backup-time": 1797994800, "size": 8589934592},
       {"backup-type": "vm", "backup-id": "101", "backup-time": 1797908400, "size": 8589934592},
       {"backup-type": "vm", "backup-id": "101", "backup-time": 1797822000, "size": 8589934592},
       {"backup-type": "vm", "backup-id": "101", "backup-time": 1797735600, "size": 8589934592},
       {"backup-type": "vm", "backup-id": "101", "backup-time": 1797649200, "size": 8589934592},
       {"backup-type": "ct", "backup-id": "102", "backup-time": 1797735600, "size": 8589934592},
       {"backup-type": "ct", "backup-id": "102", "backup-time": 1797130800, "size": 8589934592},
       {"backup-type": "ct", "backup-id": "102", "backup-time": 1796526000, "size": 8589934592},
       {"backup-type": "ct", "backup-id": "102", "backup-time": 1795921200, "size": 8589934592},
       {"backup-type": "ct", "backup-id": "102", "backup-time": 1795316400, "size": 8589934592},
       {"backup-type": "ct", "backup-id": "102", "backup-time": 1794711600, "size": 8589934592}]
