about: packages ask for the reboot of a quorum device, to which only one node is connected
origin: written
step: {reboot: if-needed}
files:
  /proc/stat: |
    btime 1795300000
  /run/reboot-required: ''
  /run/reboot-required.pkgs: |
    linux-image-6.1.0-41-amd64
commands:
  'systemctl -q is-active opsdeck.service': 3
  'corosync-quorumtool -s': 1
  'corosync-qnetd-tool -l': |
    Cluster "home":
        Algorithm:          Fifty-Fifty split (KAP Tie-breaker)
        Tie-breaker:        Node with lowest node ID
        Node ID 1:
            Client address:         ::ffff:192.0.2.11:40022
            Vote:                   ACK (ACK)
review: |
  key no-undo: Rollback: NO WAY BACK: it is not undone
  note needed: packages ask for it: linux-image-6.1.0-41-amd64
  warn cluster-may-stop: the cluster home has only one node connected to this quorum device, and MAY STOP
