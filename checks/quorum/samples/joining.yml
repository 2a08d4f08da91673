about: a node that has just booted counts enough votes, but waits for the quorum device
origin: written
now: '2026-11-22T02:49:14Z'
samples:
  quorumtool:
    exit: 2
    stdout: "Quorum information\n------------------\nDate:             Sun Nov 22 02:49:14 2026\nQuorum provider:  corosync_votequorum\nNodes:            2\nNode ID:          0x00000001\nRing ID:          1.d\nQuorate:          No\n\nVotequorum information\n----------------------\nExpected votes:   3\nHighest expected: 3\nTotal votes:      2\nQuorum:           2 Activity blocked\nFlags:            Qdevice \n\nMembership information\n----------------------\n    Nodeid      Votes    Qdevice Name\n0x00000001          1   A,NV,NMW 10.213.91.11 (local)\n0x00000002          1   A,NV,NMW 10.213.91.12\n0x00000000          0            Qdevice (votes 1)\n"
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
