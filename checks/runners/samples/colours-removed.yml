about: the server has removed a runner, which gitlab-runner prints in red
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
    exit: 1
    stderr: "\e[31;1mERROR: Verifying runner... is removed             \e[0;m  \e[31;1mrunner\e[0;m=bbbb2222 \e[31;1mstatus\e[0;m=403 Forbidden\n\e[31;1mFATAL: Failed to verify runners                   \e[0;m \n"
  api:
    status: absent
