about: an account has made so many files of its own that the list is cut off
origin: written
now: "2026-12-31T05:00:00Z"
params: {suid_paths: [/data]}
samples:
  files:
    stdout: |
      1 72 -rwsr-xr-x 1 root root 72000 Mar 23  2023 /usr/bin/su
  more:
    each:
      - name: /data
        truncated: true
        stdout: |
          2 0 -rwS------ 1 eve eve 0 Dec 31 05:00 /data/eve/1
  capabilities:
    status: absent
reference:
  suid: |
    4755 root root /usr/bin/su
