about: the quorum device was removed; its row stays until each corosync is restarted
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
      Nodes:            3
      Node ID:          0x00000001
      Ring ID:          1.2c
      Quorate:          Yes

      Votequorum information
      ----------------------
      Expected votes:   3
      Highest expected: 3
      Total votes:      3
      Quorum:           2
      Flags:            Quorate Qdevice

      Membership information
      ----------------------
          Nodeid      Votes    Qdevice Name
      0x00000001          1  NA,NV,NMW 192.0.2.21 (local)
      0x00000002          1  NA,NV,NMW 192.0.2.22
      0x00000003          1  NA,NV,NMW 192.0.2.23
      0x00000000          0            Qdevice (votes 0)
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
