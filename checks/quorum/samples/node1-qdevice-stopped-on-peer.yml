about: corosync-qdevice stopped on node2; this node still counts all votes
origin: made
now: '2026-11-22T02:51:11Z'
samples:
  quorumtool:
    exit: 0
    stdout: "Quorum information\n------------------\nDate:             Sun Nov 22 02:51:11 2026\nQuorum provider:  corosync_votequorum\nNodes:            2\nNode ID:          0x00000001\nRing ID:          1.12\nQuorate:          Yes\n\nVotequorum information\n----------------------\nExpected votes:   3\nHighest expected: 3\nTotal votes:      3\nQuorum:           2  \nFlags:            Quorate Qdevice \n\nMembership information\n----------------------\n    Nodeid      Votes    Qdevice Name\n0x00000001          1    A,V,NMW 10.213.91.11 (local)\n0x00000002          1         NR 10.213.91.12\n0x00000000          1            Qdevice\n"
  nodes:
    exit: 0
    stdout: |
      nodelist.node.0.name (str) = node1
      nodelist.node.0.nodeid (u32) = 1
      nodelist.node.0.ring0_addr (str) = 10.213.91.11
      nodelist.node.1.name (str) = node2
      nodelist.node.1.nodeid (u32) = 2
      nodelist.node.1.ring0_addr (str) = 10.213.91.12
  unit:
    exit: 0
    stdout: |
      active
