about: >-
  Restart, stop or start a container of Docker, or of root's Podman. It keeps its image and settings;
  to change those, use compose. It must become healthy and stay up. A rollback restarts it again,
  after the files are back.
object: {name: NAME, pattern: '[A-Za-z0-9][A-Za-z0-9_.-]*', help: the name of a container}
verbs: [restart, stop, start]
destructive: [stop]
params:
  stays: {pattern: '[1-9][0-9]{0,2}s', help: 'for how long it must stay up, like 30s; 10s by default'}
  engine: {pattern: 'docker|podman', help: 'docker or podman, if the host has both'}
timeout: 5m

include: containers
shared: |
  choose_engine
  property() { $engine container inspect -f "{{$1}}" "$object" 2>/dev/null; }
  activity() { case $(property .State.Status) in running | restarting) echo running ;; *) echo stopped ;; esac; }
  found() { [ "$(cat "$dir/activity")" = "$1" ]; }
  act() {
    $engine "$1" "$object" >/dev/null
    [ "$1" = stop ] || stay_up "$object"
  }

# The engines also take the start of an id for a name, which would get past the boundary.
state: |
  case $(property .Name) in
  "$object" | "/$object") echo "id $(property .Id)" ;;
  *) refuse "$engine has no container of this name" ;;
  esac
  [ "$(property .State.Status)" != paused ] || refuse "it is paused: run \`$engine unpause $object\` first"
  [ "$verb" = restart ] || echo "activity $(activity)"

show: |
  echo "note now $(property .State.Status), with the image $(property .Config.Image)"
  unit=$(property 'index .Config.Labels "PODMAN_SYSTEMD_UNIT"' | tr -cd 'A-Za-z0-9@:._-')
  [ $engine != podman ] || [ -z "$unit" ] || ! systemctl -q is-active -- "$unit" || refuse "systemd runs it: use {unit: $unit, do: $verb}"
  ! names_access "$object" || show_access
  case $verb:$(old activity):$(property .HostConfig.AutoRemove) in
  stop:*:true)
    echo "warn it is REMOVED when it stops"
    echo "rollback NONE: it cannot be started again"
    return
    ;;
  stop:running:*) back=start ;;
  start:stopped:*) back=stop ;;
  restart:*) back=restart ;;
  *) back= ;;
  esac
  echo "revert ${back:+$back $object${p_engine:+ engine=$p_engine}}"
  if [ "$back" = restart ] && [ -z "$earlier" ]; then
    echo "rollback a restart cannot be taken back"
  else
    echo "rollback ${back:-leave} it"
  fi

save: activity >"$dir/activity"

apply: |
  [ "$(property .Name | tr -d /)" = "$object" ] || refuse "it is gone"
  act "$verb"

undo: |
  found stopped && [ "$(activity)" = running ] || return 0
  act stop
  echo "stop: done"

settle: |
  found running || return 0
  if [ "$(activity)" = stopped ]; then
    back=start
  elif [ "$verb" = restart ] && [ -n "$earlier" ]; then
    back=restart
  else
    return 0
  fi
  act $back
  echo "$back: done"
