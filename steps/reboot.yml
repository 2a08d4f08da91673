about: >-
  Reboot the host, as its last step. With if-needed, only if a package has asked for it, or a kernel
  was installed since the boot. Hosts are rebooted one at a time. The next follows when this one is
  back, and with it its vote, services, mounts, containers and guests, as far as their checks were ok
  when this was proposed.
object: {name: now|if-needed, pattern: 'now|if-needed', help: now or if-needed}
verbs: [host]
does: {host: reboot}
default: host
destructive: [host]
verify: [quorum, qdevice, qnetd, services, mounts, zpool, ceph, containers, compose, swarm, kubernetes-nodes,
  proxmox-guests, proxmox-storage, proxmox-ha, pihole, unbound, dnsmasq, asterisk, tailscale]

shared: |
  # Print why a reboot is needed, or nothing.
  reason() {
    booted=$(sed -n 's/^btime //p' /proc/stat)
    if [ -e /run/reboot-required ]; then
      echo "packages ask for it:" $(sort -u /run/reboot-required.pkgs 2>/dev/null) | sed 's/:$//'
    elif ! systemd-detect-virt -qc; then
      find /boot -maxdepth 1 -type f -name 'vmlinuz-*' -newerct "@$booted" -printf '%f is new\n' | head -n 1
    fi
  }

# A quorum device has no check that counts its vote, so the approval is bound to who depends on it.
state: |
  need_root
  [ -d /run/systemd/system ] || refuse "this host does not run systemd: use a command step"
  ! systemctl -q is-active opsdeck.service || refuse "opsdeck's server runs here, and could not verify it: reboot this host by hand"
  echo "boot $(cat /proc/sys/kernel/random/boot_id)"
  corosync-qnetd-tool -l 2>/dev/null | awk '$1 == "Cluster" { name = $2 } $1 == "Node" { n[name]++ }
    END { for (name in n) print "voters", n[name], name }' | tr -d '":' | sort

show: |
  why=$(reason)
  case $object:$why:$earlier in
  if-needed::) echo "note nothing asks for a reboot now" ;;
  if-needed::*) echo "note nothing asks for a reboot now, but the earlier steps may" ;;
  *:?*:*) echo "note $why" ;;
  esac
  old voters | while read -r count cluster; do
    if [ "$count" = 1 ]; then
      echo "warn the cluster $cluster has only one node connected to this quorum device, and MAY STOP"
    else
      echo "warn the cluster $cluster loses the vote of this quorum device for a while"
    fi
  done
  guests=$(find /etc/pve/qemu-server/ /etc/pve/lxc/ -name '*.conf' 2>/dev/null | wc -l)
  [ "$guests" = 0 ] || echo "warn its $guests guests go down with it; only those with onboot start again"
  ! grep -qs '^[^#]\S*\s\+\S\+\s\+\(none\|-\)\(\s\|$\)' /etc/crypttab ||
    echo "warn an encrypted disk may wait for its passphrase"

# A program can delay the shutdown, so the mark tells the server that it is still to come.
apply: |
  why=$(reason)
  if [ "$object" = if-needed ] && [ -z "$why" ]; then
    echo "not rebooted: nothing asks for it"
    return
  fi
  : >/run/opsdeck-reboot
  systemctl reboot || { rm /run/opsdeck-reboot && refuse "systemd refuses to reboot"; }
  echo "it reboots${why:+: $why}"
