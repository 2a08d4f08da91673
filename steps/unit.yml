about: >-
  Control a systemd unit. Changed unit files are read first. A unit that is started or restarted must
  stay up for two seconds. A rollback restarts or reloads it again, after the files are back.
object: {name: UNIT, pattern: '[A-Za-z0-9][A-Za-z0-9@:._-]*[.](service|timer|socket|mount|path)', help: 'a unit, like nginx.service'}
verbs: [restart, reload, start, stop, enable, disable]
destructive: [stop, disable]
timeout: 2m
patience: 10s

shared: |
  property() { systemctl show --value -p "$1" -- "$object"; }
  read_unit_files() {
    [ "$(property NeedDaemonReload) $(property LoadState)" = 'no loaded' ] || systemctl daemon-reload
  }
  found() { [ "$(cat "$dir/activity")" = "$1" ]; }

# A service that keeps crashing changes its activity all the time, so a restart does not bind that.
state: |
  need_root
  [ -d /run/systemd/system ] || refuse "this host does not run systemd"
  case $verb in
  start | stop) [ "$(property ActiveState)" = active ] && echo 'activity active' || echo 'activity inactive' ;;
  enable | disable) echo "enablement $(property UnitFileState)" ;;
  esac

show: |
  if [ "$(property LoadState)" = not-found ]; then
    [ -n "$earlier" ] || refuse "there is no such unit"
    echo "warn there is no such unit yet"
  else
    echo "note now $(property ActiveState), $(property UnitFileState)"
    [ "$verb $(property CanReload)" != 'reload no' ] || [ -n "$earlier" ] || refuse "it cannot be reloaded: restart it"
  fi
  case $verb:$(old '[a-z]*') in
  start:inactive) back=stop ;;
  stop:active) back=start ;;
  enable:enabled | disable:disabled | start:* | stop:*) back= ;;
  enable:*) back=disable ;;
  disable:enabled) back=enable ;;
  disable:*) back= ;;
  *) back=$verb ;;
  esac
  echo "revert ${back:+$back $object}"
  if [ "$back" = "$verb" ]; then
    [ -z "$earlier" ] || echo "rollback $verb it again"
  else
    echo "rollback ${back:-leave} it"
  fi
  names_access "$object" || return 0
  show_access
  case $verb:$(property ActiveState) in
  enable:active) ;;
  enable:*) echo "needs start,restart $object" ;;
  disable:*) echo "warn no login can test this before the next boot" ;;
  esac

save: |
  property ActiveState >"$dir/activity"
  [ "$object" != nftables.service ] || nft list tables >"$dir/tables"

apply: |
  read_unit_files
  systemctl "$verb" -- "$object"

healthy: |
  case $verb in
  stop | enable | disable) return ;;
  esac
  [ "$(property Type) $(property Result)" != 'oneshot success' ] || return 0
  # A reload may only send a signal, and a login must not come before its effect.
  if [ "$verb" != reload ] || names_access "$object"; then
    run=$(property InvocationID)
    sleep 2
    [ "$run" = "$(property InvocationID)" ] || refuse "it keeps restarting"
  fi
  [ "$(property ActiveState)" = active ] || refuse "it is $(property ActiveState)"

undo: |
  case $verb in
  enable) was 'enablement enabled' || back=disable ;;
  disable) ! was 'enablement enabled' || back=enable ;;
  start) found active || back=stop ;;
  restart) ! found inactive || back=stop ;;
  esac
  [ -n "${back-}" ] && [ "$(property LoadState)" != not-found ] || return 0
  systemctl -q "$back" -- "$object"
  [ "$back" != stop ] || ! found inactive || systemctl reset-failed -- "$object" 2>/dev/null || true
  echo "$back: done"

# The old rules remove a new table only if they begin with "flush ruleset".
settle: |
  read_unit_files
  [ ! -e "$dir/tables" ] || nft list tables | while read -r table; do
    grep -qxF "$table" "$dir/tables" || nft delete $table
  done
  found active || return 0
  if [ "$(property ActiveState)" != active ]; then
    back=start
    systemctl reset-failed -- "$object" 2>/dev/null || true
  elif [ -n "$earlier" ] && { [ "$verb" = restart ] || [ "$verb" = reload ]; }; then
    back=$verb
  else
    return 0
  fi
  systemctl "$back" -- "$object"
  echo "$back: done"
