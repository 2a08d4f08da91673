about: a third node is in corosync.conf, but never joined; somebody ran `pvecm expected 2`
origin: written
now: '2026-12-01T08:00:00Z'
samples:
  quorumtool:
    exit: 0
    stdout: |
      Quorum information
      ------------------
      Date:             Tue Dec  1 08:00:00 2026
      Quorum provider:  corosync_votequorum
      Nodes:            2
      Node ID:          0x00000001
      Ring ID:          1.2c
      Quorate:          Yes

      Votequorum information
      ----------------------
      Expected votes:   2
      Highest expected: 2
      Total votes:      2
      Quorum:           2
      Flags:            Quorate

      Membership information
      ----------------------
          Nodeid      Votes    Qdevice Name
      0x00000001          1    192.0.2.21 (local)
      0x00000002          1    192.0.2.22
  nodes:
    exit: 0
    stdout: |
      nodelist.node.0.name (str) = pve1
      nodelist.node.0.nodeid (u32) = 1
      nodelist.node.0.ring0_addr (str) = 192.0.2.21
      nodelist.node.1.name (str) = pve2
      nodelist.node.1.nodeid (u32) = 2
      nodelist.node.1.ring0_addr (str) = 192.0.2.22
      nodelist.node.2.name (str) = pve3
      nodelist.node.2.nodeid (u32) = 3
      nodelist.node.2.ring0_addr (str) = 192.0.2.23
  unit:
    exit: 0
    stdout: |
      active
