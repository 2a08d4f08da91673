about: gitlab-runner prints colour codes even without a terminal
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  services:
    exit: 0
    stdout: |
      Id=gitlab-runner.service
      LoadState=loaded
      ActiveState=active
      SubState=running
  verify:
    exit: 0
    stderr: "Verifying runner... is valid                      \e[0;m  runner\e[0;m=aaaa1111\n"
  api:
    status: absent
