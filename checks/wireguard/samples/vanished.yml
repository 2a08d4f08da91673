about: the second interface did not come up
origin: written
now: '2026-11-22T06:30:00Z'
params:
  wireguard_peers:
    - name: nas
      key: TrMvSoP4jYQlY6RIzBgbssQqY3vxI2Pi+y71lOWWXX0=
previous:
  interfaces:
    - wg7
samples:
  handshakes:
    exit: 0
    stdout: "wg0\txTIBA5rboUvnH4htodjb6e697QjLERt1NAB4mZqp8Dg=\t1795328960\nwg0\tTrMvSoP4jYQlY6RIzBgbssQqY3vxI2Pi+y71lOWWXX0=\t1795328900\nwg0\tgN65BkIKy1eCE9pP1wdc8ROUtkHLF2PfAqYdyYBz6EA=\t1795069800\n"
  keepalives:
    exit: 0
    stdout: "wg0\txTIBA5rboUvnH4htodjb6e697QjLERt1NAB4mZqp8Dg=\t25\nwg0\tTrMvSoP4jYQlY6RIzBgbssQqY3vxI2Pi+y71lOWWXX0=\toff\nwg0\tgN65BkIKy1eCE9pP1wdc8ROUtkHLF2PfAqYdyYBz6EA=\toff\n"
  interfaces:
    exit: 0
    stdout: |
      wg0
