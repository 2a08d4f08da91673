about: >-
  Upgrade, install or remove Debian packages with apt, or refresh the package lists. The name all
  stands for every package, with upgrade and refresh. The review shows apt's simulation, and exactly
  those versions are installed. So a refresh or a new source needs a proposal of its own. Edited
  configuration files are kept, and a revert leaves those that the packages brought. A rollback needs the old versions in the archive.
object:
  name: NAME
  pattern: '[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?(,[a-z0-9][a-z0-9.+-]*[a-z0-9+](:[a-z0-9]+)?)*'
  help: the name of a package, or a list of them
verbs: [upgrade, install, remove, refresh]
does: {upgrade: upgrade, install: install, remove: remove, refresh: refresh the package lists for}
destructive: [remove]
as_root: [install]
timer: [install, remove]
params:
  version: {pattern: '[0-9][A-Za-z0-9.+:~-]*', help: 'in quotes; by default apt chooses'}
timeout: 30m
interruptible: false

shared: |
  DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l APT_LISTCHANGES_FRONTEND=none
  export DEBIAN_FRONTEND NEEDRESTART_MODE APT_LISTCHANGES_FRONTEND
  names=$(echo "$object" | tr , ' ')

  apt() {
    apt-get -qy -o DPkg::Lock::Timeout=60 -o APT::Cmd::Pattern-Only=true \
      -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
  }
  # dpkg does not bring back a configuration file that a file step has removed, and the package may fail without it.
  with_missing='-o Dpkg::Options::=--force-confmiss'
  # Run apt, and print the end of its output only if it fails.
  run_apt() {
    apt "$@" >"$dir/apt" 2>&1 && return
    echo "apt failed: $(grep -m 1 '^E: ' "$dir/apt")"
    tail -n 15 "$dir/apt" | sed 's/.*\r\(.\)/\1/'
    return 1
  }
  # Print "NAME OLD NEW" for each package that apt would change, with - for none.
  simulate() {
    said=$(apt --simulate "$@" 2>&1) || refuse "apt: $(printf '%s\n' "$said" | grep -m 1 '^E: ' |
      sed '/Unable to locate/s/$/; if the package lists are old, refresh them first, in a proposal of its own/')"
    printf '%s\n' "$said" | sed -nE -e 's/^Inst (\S+) \[(\S+)\] \((\S+).*/\1 \2 \3/p' \
      -e 's/^Inst (\S+) \((\S+).*/\1 - \2/p' -e 's/^(Remv|Purg) (\S+) \[(\S+)\].*/\2 \3 -/p' | sort
  }
  # Packages from one source must often have the same version, so pin them all.
  simulate_version() {
    [ "$names" = "$object" ] || refuse "a version needs a single package"
    pins=$(mktemp)
    trap 'rm -f "$pins"' EXIT
    source=$(dpkg-query -W -f '${source:Package}' "$object" 2>/dev/null) || source=$object
    printf 'Package: src:%s\nPin: version %s\nPin-Priority: 999\n\n' "$source" "$p_version" >"$pins"
    cat /etc/apt/preferences >>"$pins" 2>/dev/null || true
    simulate -o "Dir::Etc::Preferences=$pins" "$@" install "$object=$p_version"
  }
  # exact 2|3: the arguments that make apt install the old or the new versions.
  exact() { old simulation | awk -v c="$1" '{ print $1 ($c == "-" ? "-" : "=" $c) }'; }
  present() { old simulation | awk '$2 != "-" { print $1 }'; }
  # installed NAME: its version, - for none, or what dpkg has left unfinished.
  installed() {
    set -- $(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$1" 2>/dev/null | head -n 1)
    case ${1-} in
    installed) echo "$2" ;;
    '' | not-installed | config-files) echo - ;;
    *) echo "$*" ;;
    esac
  }
  # differences 2|3: say which packages do not have the old or the new version.
  differences() {
    old simulation | while read -r name from to; do
      [ "$1" = 2 ] || from=$to
      [ "$(installed "$name")" = "$from" ] || echo "$name is $(installed "$name"), not $from"
    done
  }
  is_offered() { apt-cache madison "$1" | grep -F " $2 |" | grep -q 'Packages$'; }
  # Print "PATH MD5" for the configuration files of these packages.
  conffiles() {
    [ $# = 0 ] || dpkg-query -W -f '${Conffiles}\n' -- "$@" 2>/dev/null | sed -n 's/^ \(.* [0-9a-f]\{32\}\)$/\1/p'
  }
  # The running services that these packages contain, or that have loaded one of their files.
  services() {
    [ $# -gt 0 ] && [ -d /run/systemd/system ] || return 0
    files=$(dpkg-query -L "$@" 2>/dev/null) || true
    maps=$(set +f; printf '%s\n' "$files" | grep -E '[.]so\b|bin/|libexec/' | grep -lsFf - /proc/[0-9]*/maps) || true
    {
      printf '%s\n' "$files" | sed -n 's|.*/systemd/system/\([^/]*[.]service\)$|\1|p'
      [ -z "$maps" ] || sed -n 's|.*:/system[.]slice\(/.*\)*/\([^/]*[.]service\).*|\2|p' \
        $(echo "$maps" | sed 's/maps$/cgroup/') 2>/dev/null || true
    } | grep -v -e '^run-' -e '@[.]service$' | sort -u | while read -r unit; do
      ! systemctl -q is-active -- "$unit" || echo "$unit"
    done
  }
  # list TEXT WORD...: print one line, unless there are no words.
  list() {
    text=$1
    shift
    [ $# = 0 ] || echo "$text $*"
  }
  needs_boot() { old simulation | grep -Eo '^((linux-image|proxmox-kernel|pve-kernel)-|\S*-microcode)\S*' || true; }
  # For a revert, print the files of steps that have now become the configuration of a package: those
  # that were written before, and those in /etc that are still to be written.
  brought() {
    all_conffiles | grep -vxFf "$dir/conffiles" | grep -sxFf "$var/written" || true
    for each in $(set +f && echo "$dir"/../*/words); do
      set -- $(cat "$each")
      case $1:$3 in file:/etc/*) [ -e "${each%/*}/begun" ] || [ ! -e "$3" ] || echo "$3" ;; esac
    done
  }
  invocation() { systemctl show --value -p InvocationID -- "$1"; }

state: |
  need_root
  command -v apt-get >/dev/null || refuse "this host has no apt"
  if [ "$verb" = refresh ]; then
    [ "$object" = all ] || refuse "only all can be refreshed"
    return
  fi
  unfinished=$(dpkg-query -W -f '${Package} ${db:Status-Status}\n' | grep -Ev ' (installed|not-installed|config-files)$') ||
    true
  [ -z "$unfinished" ] || refuse "dpkg has not finished ${unfinished%% *}: run \`dpkg --configure -a\` there"
  case $verb:$object:$p_version in
  upgrade:all:) moves=$(simulate --with-new-pkgs upgrade) ;;
  upgrade:*:) moves=$(simulate --no-remove --only-upgrade install $names) ;;
  upgrade:*) moves=$(simulate_version --no-remove --only-upgrade) ;;
  install:*:) moves=$(simulate install $names) ;;
  install:*) moves=$(simulate_version) ;;
  remove:*)
    moves=$(simulate remove $names)
    ! echo "$moves" | grep -q ' [^-]\S*$' || refuse "apt would install other packages instead: install those first"
    ;;
  esac
  # The runner has held only the step's own names against the boundary.
  for name in $(echo "$moves" | cut -d ' ' -f 1); do
    ! is_barred "${name%:*}" || among "$names" "${name%:*}" ||
      refuse "apt would change $name, which the boundary has as never: name it in the step, or hold it"
    [ "$verb" != remove ] || among "$names" "${name%:*}" || has_line package remove "${name%:*}" '' ||
      ! is_inside package remove "$object" || refuse "apt would remove $name too: name it in the step"
  done
  [ -z "$moves" ] || echo "$moves" | sed 's/^/simulation /'

show: |
  if [ "$verb" = refresh ]; then
    echo "rollback the lists stay refreshed"
    echo "revert"
    return
  fi
  old simulation | while read -r name from to; do
    [ "$from" = - ] || echo "remove $name $from"
    [ "$to" = - ] || echo "add $name $to"
  done
  if [ -z "$state" ]; then
    echo "warn apt has nothing to do"
    echo "revert"
    return
  fi
  lost=$(old simulation | while read -r name from _; do [ "$from" = - ] || is_offered "$name" "$from" || echo "$name=$from"; done)
  list 'warn NO ROLLBACK: the archive no longer has' $lost
  [ -n "$lost" ] || echo "rollback the old versions are installed, and new packages removed"
  for name in $(old simulation | cut -d ' ' -f 1); do
    [ "$verb" != upgrade ] && names_access "$name" || continue
    show_access
    break
  done
  # A step's object has at most 1024 bytes.
  all=$(old simulation | cut -d ' ' -f 1 | paste -sd ,)
  case $verb in
  install)
    [ -n "$(present)" ] || [ ${#all} -le 1024 ] || { all=$object && echo "note a revert removes only $object"; }
    [ -n "$(present)" ] || echo "revert remove $all"
    echo "note a revert leaves the new configuration files that the packages bring, with any text that this change gives them"
    ;;
  remove) [ -n "$lost" ] || [ ${#all} -gt 1024 ] || echo "revert install $all" ;;
  esac
  inode=$(stat -c %i /var/lib/dpkg/lock-frontend 2>/dev/null) || inode=none
  for pid in $(sed -n "s/^[0-9]*: POSIX .* WRITE \([0-9]*\) [0-9a-f:]*:$inode .*/\1/p" /proc/locks); do
    echo "warn apt waits up to 60 s for the dpkg lock, held by process $pid $(cat "/proc/$pid/comm" 2>/dev/null)"
  done
  list 'note held packages, not touched:' $(apt-mark showhold)
  list 'warn edited configuration, which is kept:' $(conffiles $(present) | while read -r line; do
    [ ! -f "${line% *}" ] || [ "$(md5sum <"${line% *}")" = "${line##* }  -" ] || echo "${line% *}"
  done)
  list 'warn services that use it, and may need a restart:' $(services $(present))
  [ ! -e /run/reboot-required ] || echo "warn the host already needs a reboot"
  list 'warn a reboot will be needed for' $(needs_boot)
  list 'warn a reboot may be needed for' $(for name in $(present); do
    ! grep -qs reboot-required "/var/lib/dpkg/info/$name.postinst" || echo "$name"
  done)

save: |
  apt-mark showauto >"$dir/auto"
  all_conffiles >"$dir/conffiles"
  for unit in $(services $(present)); do
    echo "$unit $(invocation "$unit")"
  done >"$dir/units"

# What needs attention is printed first, because long output is cut.
apply: |
  if [ "$verb" = refresh ]; then
    run_apt --error-on=any update
    return
  fi
  [ -n "$state" ] || return 0
  moves=$(simulate install $(exact 3))
  for name in $(echo "$moves" | cut -d ' ' -f 1); do
    was "simulation $(echo "$moves" | awk -v name="$name" '$1 == name')" ||
      refuse "apt would now change $name in a way that was not reviewed"
  done
  [ -z "$(present)" ] || with_missing=
  run_apt $with_missing --mark-auto install $(exact 3) || { differences 3; return 1; }
  [ "$verb" != install ] || apt-mark manual $names >/dev/null
  [ ! -e /run/reboot-required ] && [ -z "$(needs_boot)" ] || echo "A REBOOT IS NEEDED"
  while read -r unit run; do
    if ! systemctl -q is-active -- "$unit"; then
      echo "$unit IS NO LONGER RUNNING"
    elif [ "$(invocation "$unit")" = "$run" ]; then
      echo "$unit was not restarted by the package"
    fi
  done <"$dir/units"
  conffiles $(present) | while read -r line; do
    [ ! -e "${line% *}.dpkg-dist" ] || echo "${line% *} was kept: compare it with its .dpkg-dist"
  done
  old simulation | sed -e 's/ \(.*\) -$/ is removed (was \1)/;t' -e 's/ - \(.*\)/ is \1 (new)/;t' -e 's/ \(.*\) \(.*\)/ is \2 (was \1)/'
  [ "$verb" != install ] || echo "result conffiles" $(brought)

healthy: |
  wrong=$(differences 3)
  [ -z "$wrong" ] || refuse "$wrong"

undo: |
  [ -n "$(differences 2)" ] || return 0
  [ -z "$(ls /var/lib/dpkg/updates)" ] || dpkg --force-confold --configure -a >/dev/null 2>&1 || true
  old simulation | while read -r name from _; do
    [ "$from" = - ] || [ "$(installed "$name")" = "$from" ] || is_offered "$name" "$from" ||
      refuse "the archive no longer has $name $from"
  done
  moves=$(simulate --allow-downgrades install $(exact 2))
  for name in $(echo "$moves" | cut -d ' ' -f 1); do
    old simulation | cut -d ' ' -f 1 | grep -qxF "$name" || refuse "the rollback would change $name too"
  done
  [ "$verb" = remove ] && among "$earlier" file || with_missing=
  run_apt $with_missing --allow-downgrades install $(exact 2)
  xargs -r apt-mark auto <"$dir/auto" >/dev/null
  wrong=$(differences 2)
  [ -z "$wrong" ] || refuse "$wrong"
  echo "the old versions are back"
