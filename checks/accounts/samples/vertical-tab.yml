about: sshd skips a vertical tab in a key
origin: written
now: "2026-12-29T03:30:00Z"
params: {opsdeck_watch: ["/home/*/.ssh/authorized_keys"]}
samples:
  users: {stdout: "luna:x:1002:1003::/home/luna:/bin/bash"}
  groups: {stdout: "luna:x:1003:"}
  status: {stdout: luna L 2026-12-28 0 99999 7 -1}
  expiry: {stdout: "luna:"}
  keys:
    stdout: |
      opsdeck-host 1
      entry public 81a4 1002 1003 /home/luna/.ssh/authorized_keys
      id 4f866675d2bd063c /home/luna/.ssh/authorized_keys
      sum 2065ed0b4ae10950eeebf52491355b1a9ef4cd43de326eccccc48ff4ff6814ae /home/luna/.ssh/authorized_keys
      data c3NoLWVkMjU1MTkgQQtBQUFDM056YUMxbFpESTFOVEU1IGV2aWwK /home/luna/.ssh/authorized_keys
      end
reference:
  accounts: |
    luna account 1002 /bin/bash
