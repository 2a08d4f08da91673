about: >-
  Control a systemd unit. Changed unit files are read first. A unit that is started or restarted must
  stay up for two seconds. reload starts one that has failed. A rollback restarts or reloads it again, after the files are back.
object: {name: UNIT, pattern: '[A-Za-z0-9][A-Za-z0-9@:._-]*[.](service|timer|socket|mount|path)', help: 'a unit, like nginx.service'}
verbs: [restart, reload, start, stop, enable, disable]
does: {restart: restart, reload: reload, start: start, stop: stop, enable: enable, disable: disable}
destructive: [stop, disable]
timeout: 2m
patience: 10s

shared: |
  property() { systemctl show --value -p "$1" -- "$object"; }
  read_unit_files() {
    [ "$(property NeedDaemonReload) $(property LoadState)" = 'no loaded' ] || systemctl daemon-reload
  }
  list_rules() { nft -s list ruleset >"$dir/$1" && sync "$dir/$1"; }
  table_in() { awk -v head="$2 {" 'index($0, head) == 1, /^}/' "$dir/$1"; } # FILE TABLE
  # Loading the old nftables.conf does not remove new rules, unless it begins with a flush. So put
  # back each table that the step has changed. Other programs may have made the rest.
  put_tables_back() {
    list_rules now
    sed -n 's/^\(table .*\) {.*/\1/p' "$dir/rules" "$dir/new-rules" | sort -u | while read -r table; do
      before=$(table_in rules "$table") after=$(table_in new-rules "$table") now=$(table_in now "$table")
      [ "$before" != "$after" ] && [ "$before" != "$now" ] || continue
      [ -n "$after" ] || [ -z "$now" ] || continue
      printf '%s\n' "add $table" "delete $table" "$before" | nft -f - || echo "cannot restore $table"
    done
  }
  run_again() {
    if found failed && [ -n "$earlier" ] && among 'restart reload' "$verb" && systemctl -q is-active -- "$object"; then
      systemctl restart -- "$object" 2>/dev/null || echo "with its old files, it has failed as before"
    fi
    found active || return 0
    if [ "$(property ActiveState)" != active ]; then
      back=start
      systemctl reset-failed -- "$object" 2>/dev/null || true
    elif [ -n "$earlier" ] && { [ "$verb" = restart ] || [ "$verb" = reload ]; }; then
      back=$verb
    else
      return 0
    fi
    systemctl "$back" -- "$object" || return
    echo "$back: done"
  }
  # After a reload that it cannot carry out, nginx reports success and keeps its old workers.
  workers() {
    [ "$verb $object" = 'reload nginx.service' ] || return 0
    master=$(property MainPID)
    ! grep -qsx nginx "/proc/$master/comm" || (set +f && grep -ls "^PPid:.$master\$" /proc/[0-9]*/status) || true
  }
  has_reloaded() { [ ! -s "$dir/workers" ] || workers | grep -qvxFf "$dir/workers"; }
  found() { [ "$(cat "$dir/activity")" = "$1" ]; }

# A service that keeps crashing changes its activity all the time, so a restart does not bind that.
state: |
  need_root
  [ -d /run/systemd/system ] || refuse "this host does not run systemd"
  case $verb in
  start | stop) [ "$(property ActiveState)" = active ] && echo 'activity active' || echo 'activity inactive' ;;
  reload) [ "$(property ActiveState)" != failed ] || echo 'activity failed' ;;
  enable | disable) echo "enablement $(property UnitFileState)" ;;
  esac

show: |
  if [ "$(property LoadState)" = not-found ]; then
    [ -n "$earlier" ] || refuse "there is no such unit"
    echo "warn there is no such unit yet"
  else
    echo "note now $(property ActiveState), $(property UnitFileState)"
    [ "$verb $(property CanReload)" != 'reload no' ] || [ -n "$earlier" ] || refuse "it cannot be reloaded: restart it"
    [ "$verb $(property ActiveState)" != 'reload inactive' ] || among "$earlier" unit || among "$earlier" package ||
      among "$earlier" command || refuse "it is not running: start it, or leave this step out"
    ! was 'activity failed' || echo "note it has failed, so it is started"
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
  # A revert takes away what has brought the unit, so it cannot restart it afterwards.
  [ "$back $(property LoadState)" != "$verb not-found" ] || back=stop
  echo "revert ${back:+$back $object}"
  if [ "$back" = "$verb" ]; then
    if [ -n "$earlier" ]; then echo "rollback it is ${verb}ed again"; else echo "rollback a $verb cannot be taken back"; fi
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
  [ "$object" != nftables.service ] || list_rules rules
  workers >"$dir/workers"

apply: |
  read_unit_files
  ! was 'activity failed' || verb=restart
  systemctl "$verb" -- "$object"
  [ ! -e "$dir/rules" ] || list_rules new-rules

healthy: |
  case $verb in
  stop | enable | disable) return ;;
  esac
  [ "$(property Type) $(property Result)" != 'oneshot success' ] || return 0
  # A reload may only send a signal, and a login must not come before its effect.
  if [ "$verb" != reload ] || was 'activity failed' || names_access "$object"; then
    run=$(property InvocationID)
    sleep 2
    [ "$run" = "$(property InvocationID)" ] || refuse "it keeps restarting"
  fi
  [ "$(property ActiveState)" = active ] || refuse "it is $(property ActiveState)"
  for _ in 1 2 3 4 5 6 7 8 9 10; do has_reloaded && return || nap 0.05; done
  refuse "it has kept its old configuration: is a port in use? See its error log"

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

settle: |
  read_unit_files
  [ ! -e "$dir/rules" ] || [ -e "$dir/new-rules" ] || list_rules new-rules
  status=0
  run_again || status=$?
  [ ! -e "$dir/rules" ] || put_tables_back
  return $status
