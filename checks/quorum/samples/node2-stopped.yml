about: corosync stopped on this node
origin: made
now: '2026-11-22T02:48:02Z'
samples:
  quorumtool:
    exit: 1
    stderr: |
      Cannot initialize CMAP service
  nodes:
    exit: 1
    stderr: |
      Failed to initialize the cmap API. Error CS_ERR_LIBRARY
  unit:
    exit: 3
    stdout: |
      inactive
