about: >-
  Control a virtual machine or container of Proxmox VE, on the node that has it. set changes memory,
  cores or onboot; a running virtual machine may need a reboot step after it. A snapshot is never
  rolled back or removed, and a migration has no rollback. This kind follows the source of qm 9.2 and
  pct 6.1, and has NOT been tried on a real Proxmox node.
object: {name: VMID, pattern: '[1-9][0-9]{2,8}', help: the number of a guest}
verbs: [start, shutdown, reboot, snapshot, migrate, set]
does: {shutdown: shut down the guest, set: configure the guest}
destructive: [shutdown, reboot, migrate]
timer: [start, shutdown, reboot, set]
params:
  name: {pattern: '[A-Za-z][A-Za-z0-9_-]{1,39}', help: 'the name of a new snapshot'}
  to: {pattern: '[A-Za-z0-9][A-Za-z0-9-]*', help: 'the name of the node in Proxmox, for migrate'}
  memory: {pattern: '[1-9][0-9]{1,7}', help: 'a number of MiB, for set'}
  cores: {pattern: '[1-9][0-9]{0,3}', help: 'a number, for set'}
  onboot: {pattern: '[01]', help: '1 or 0, for set; with 1 it starts when the node boots'}
timeout: 1h
interruptible: false

shared: |
  tool=qm configs=qemu-server
  [ ! -e "/etc/pve/lxc/$object.conf" ] || tool=pct configs=lxc
  keys="${p_memory:+memory} ${p_cores:+cores} ${p_onboot:+onboot}"

  # Without --current, the values that wait for a reboot count.
  settings() { $tool config "$object" "$@" | sed -n 's/^\(name\|hostname\|lock\|memory\|cores\|onboot\): /\1 /p'; }
  status() { $tool status "$object" | sed -n 's/^status: //p'; }
  is() { [ "$(status)" = "$1" ]; }
  process() { $tool status "$object" --verbose 1 | sed -n 's/^pid: //p'; }
  has_rebooted() { is running && [ "$(process)" != "$1" ]; }
  # await SECONDS WHAT COMMAND... With high availability, qm and pct only leave a request.
  await() {
    read_clock
    end=$((now + $1 * 100)) what=$2
    shift 2
    until "$@"; do
      read_clock
      [ "$now" -lt $end ] || refuse "the guest has not $what"
      sleep 2
    done
  }
  act() {
    case $1 in
    start)
      is running || $tool start "$object"
      await 180 started is running
      ;;
    shutdown)
      is stopped || $tool shutdown "$object" --timeout 180
      await 240 stopped is stopped
      ;;
    reboot)
      pid=$(process)
      $tool reboot "$object" --timeout 180
      await 180 'started again' has_rebooted "$pid"
      ;;
    esac
  }

state: |
  need_root
  [ -d /etc/pve/nodes ] || refuse "this host is no node of Proxmox VE"
  if [ ! -e "/etc/pve/$configs/$object.conf" ]; then
    node=$(find /etc/pve/nodes -name "$object.conf" | cut -d / -f 5)
    refuse "there is no such guest here${node:+: it is on $node}"
  fi
  echo "status $(status)"
  settings

show: |
  case $verb:${p_name:+name}${p_to:+to}:$(echo $keys) in
  snapshot:name: | migrate:to: | set::?* | start:: | shutdown:: | reboot::) ;;
  *) refuse "snapshot needs name, migrate needs to, and set memory, cores or onboot; the other verbs take none" ;;
  esac
  [ -z "$(old lock)" ] || refuse "it is locked for $(old lock): try again when that has ended"
  among 'running stopped' "$(old status)" || refuse "it is $(old status): resume it first"
  echo "note $(old name)$(old hostname) is $(old status)"
  echo "note this kind has not been tried on a real Proxmox node"
  case $verb:$(old status) in
  start:stopped) printf '%s\n' "rollback it is shut down" "revert shutdown $object" ;;
  shutdown:running) printf '%s\n' "rollback it is started" "revert start $object" ;;
  start:* | shutdown:*) echo revert ;;
  reboot:*)
    was 'status running' || refuse "it is not running: use do: start"
    if [ -n "$earlier" ]; then echo "rollback it is rebooted again"; else echo "rollback a reboot cannot be taken back"; fi
    echo "revert reboot $object"
    ;;
  snapshot:*)
    ! grep -qxF "[$p_name]" "/etc/pve/$configs/$object.conf" || refuse "it has a snapshot of this name"
    printf '%s\n' "rollback the snapshot stays" revert
    ;;
  migrate:*)
    [ -d "/etc/pve/nodes/$p_to" ] || refuse "the cluster has no node $p_to"
    case $tool:$(old status) in
    pct:running) echo "warn a container is shut down to be moved" ;;
    qm:running) echo "note it keeps running, and its local disks are copied" ;;
    esac
    echo "rollback NONE: it stays on $p_to"
    ;;
  set:*)
    back="set $object"
    for key in $keys; do
      eval "wanted=\$p_$key"
      value=$(old "$key" | sed 's/^current=//')
      printf '%s\n' "remove $key ${value:-(the default)}" "add $key $wanted"
      case $tool:$key:$value in *:memory:) value=512 ;; qm:cores:) value=1 ;; *:onboot:) value=0 ;; esac
      is_number "$value" && back=${back:+$back $key=$value} || back=
    done
    echo "rollback the old values come back"
    [ -z "$back" ] || echo "revert $back"
    ;;
  esac

save: status >"$dir/status"

apply: |
  case $verb in
  snapshot) $tool snapshot "$object" "$p_name" ;;
  migrate)
    case $tool:$(status) in
    qm:running) set -- --online 1 --with-local-disks 1 ;;
    pct:running) set -- --restart 1 ;;
    *) set -- ;;
    esac
    $tool migrate "$object" "$p_to" "$@" >"$dir/migration" 2>&1 || refuse "$(tail -n 2 "$dir/migration" | paste -sd ' ')"
    await 3000 "arrived on $p_to" test -e "/etc/pve/nodes/$p_to/$configs/$object.conf"
    ;;
  set)
    $tool set "$object" ${p_memory:+--memory "$p_memory"} ${p_cores:+--cores "$p_cores"} ${p_onboot:+--onboot "$p_onboot"}
    [ "$(settings)" = "$(settings --current 1)" ] || echo "it takes effect when the guest is rebooted"
    ;;
  *) act "$verb" ;;
  esac

undo: |
  case $verb:$(cat "$dir/status") in
  migrate:*) [ -e "/etc/pve/$configs/$object.conf" ] || refuse "it has moved to $p_to: migrate it back there" ;;
  start:stopped)
    act shutdown
    echo "it is stopped again"
    ;;
  set:*)
    for key in $keys; do
      case $key:$(old "$key") in
      memory:) $tool set "$object" --memory 512 ;;
      *:) $tool set "$object" --delete "$key" ;;
      *) $tool set "$object" "--$key" "$(old "$key")" ;;
      esac
    done
    echo "the old values are back"
    ;;
  esac

settle: |
  case $verb:$(cat "$dir/status"):$earlier in
  reboot:running:?*) if is running; then act reboot; else act start; fi ;;
  shutdown:running:* | reboot:running:*) act start ;;
  *) return 0 ;;
  esac
  echo "it runs again"
