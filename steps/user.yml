about: >-
  Add or remove a local account, let it join or leave groups, or lock it. A new account has no
  password. A locked one cannot log in, not even with a key. remove keeps the home, unless that has
  only the files of a new one.
object: {name: USER, pattern: '[a-z_][a-z0-9_.-]{0,31}', help: the name of an account}
verbs: [add, remove, join, leave, lock, unlock]
does: {join: give groups to the user, leave: take groups from the user}
destructive: [remove, lock]
as_root: [add, remove, join, unlock]
params:
  groups: {pattern: '[a-z_][a-z0-9_.-]*(,[a-z_][a-z0-9_.-]*)*', help: 'a group, or a list of them, for add, join and leave'}
  system: {pattern: 'true', help: 'true for the account of a service, which gets no shell and no home by default'}
  uid: {pattern: '[1-9][0-9]{0,8}', help: 'a number, for add; the next free one by default'}
  home: {pattern: '/[^:]+', help: 'an absolute path, for add'}
  shell: {pattern: '/[^:]+', help: 'an absolute path, for add; /bin/bash by default'}

shared: |
  groups=$(echo "$p_groups" | tr , ' ')

  entry() { awk -F : -v name="$object" '$1 == name' "/etc/$1" 2>/dev/null || true; } # FILE
  field() { entry "$1" | cut -d : -f "$2"; } # FILE NUMBER
  memberships() { awk -F : -v name="$object" 'index("," $4 ",", "," name ",") { print $1 }' /etc/group; }
  saved() { cut -d : -f "$2" "$dir/$1"; }
  is_unused() {
    [ ! -h "$1" ] && [ "$(stat -c %U "$1")" = "$object" ] && diff -r --no-dereference /etc/skel "$1"
  } >/dev/null 2>&1

  join() { for group; do memberships | grep -qxF "$group" || gpasswd -a "$object" "$group" >/dev/null; done; }
  leave() { for group; do ! memberships | grep -qxF "$group" || gpasswd -d "$object" "$group" >/dev/null; done; }

  remove_user() {
    home=$(field passwd 6)
    unused=$(! is_unused "$home" || echo yes)
    userdel "$object"
    [ -z "$unused" ] || rm -r "$home"
    [ ! -e "$home" ] || echo "its home $home stays"
  }
  # holders UID GID: the other accounts and groups that have these numbers.
  holders() {
    getent passwd | awk -F : -v id="$1" -v name="$object" '$3 == id && $1 != name { print "the account", $1 }'
    getent group | awk -F : -v id="$2" -v name="$object" '$3 == id && $1 != name { print "the group", $1 }'
  }
  # free_ranges subuid|subgid: the account's old ranges, except those that overlap another's by now.
  free_ranges() {
    awk -F : -v all="/etc/$1" 'BEGIN { while ((getline <all) > 0) { from[++n] = $2; end[n] = $2 + $3 } }
      { for (i = 1; i <= n; i++) if (from[i] < $2 + $3 && $2 < end[i]) next }
      { printf "%.0f-%.0f\n", $2, $2 + $3 - 1 }' "$dir/$1"
  }
  # The hash of the password is never an argument of a program.
  restore_user() {
    other=$(holders "$(saved passwd 3)" "$(saved passwd 4)" | grep -vxFf "$dir/holders" | head -n 1)
    [ -z "$other" ] || refuse "$other has its number by now: add it again; its old entries are in $dir"
    getent group "$(saved passwd 4)" >/dev/null || groupadd -g "$(saved passwd 4)" "$object"
    [ -e "$dir/had-home" ] && [ ! -e "$(saved passwd 6)" ] && set -- -m || set -- -M
    useradd "$1" -o -u "$(saved passwd 3)" -g "$(saved passwd 4)" -c "$(saved passwd 5)" -d "$(saved passwd 6)" \
      -s "$(saved passwd 7)" -G "$(paste -sd , "$dir/groups")" -K SUB_UID_COUNT=0 -K SUB_GID_COUNT=0 "$object"
    saved shadow 1,2 | chpasswd -e
    set -- $(awk -F : '{ for (i = 3; i <= 8; i++) print ($i == "" ? -1 : $i) }' "$dir/shadow")
    chage -d "$1" -m "$2" -M "$3" -W "$4" -I "$5" -E "$6" "$object"
    for ids in subuid subgid; do
      free_ranges $ids | xargs -r -I RANGE usermod "--add-${ids}s" RANGE "$object"
    done
  }

state: |
  need_root
  command -v useradd >/dev/null || refuse "this host has no useradd: install the package passwd or shadow"
  if [ -z "$(entry passwd)" ]; then
    ! getent passwd "$object" >/dev/null || refuse "it is not a local account"
    echo absent
    ! getent group "$object" >/dev/null || echo "primary $object"
    return
  fi
  [ "$(field passwd 3)" != 0 ] || [ "$verb" = join ] || { [ "$object" != root ] && [ "${verb#un}" = lock ]; } ||
    refuse "it is root$([ "$object" = root ] || echo ' under another name: you can lock it')"
  [ "$verb" != leave ] || ! among "$groups" "$(id -gn "$object")" || refuse "it cannot leave its primary group"
  echo "account $(field passwd 3,4,6,7 | tr -c '!-~\n' '?')"
  memberships | sed 's/^/group /'
  case $verb in *lock) echo "expires $(field shadow 8)" ;; esac

show: |
  case $verb:${p_groups:+groups}:$p_system$p_uid$p_home$p_shell in
  add:* | join:groups: | leave:groups: | remove:: | *lock::) ;;
  *) refuse "join and leave need groups, and only add has the other params" ;;
  esac
  if [ "$verb" = add ]; then
    was absent || refuse "it exists: to give it groups, use do: join"
    [ -z "$p_uid" ] || ! getent passwd "$p_uid" >/dev/null || refuse "another account has the number $p_uid"
  elif was absent; then
    [ -n "$earlier" ] || refuse "there is no such account"
  else
    echo "note now $(id "$object")"
  fi
  old primary | sed 's/.*/note it gets the group &, which exists/'
  changed=
  for group in $groups $(old primary); do
    getent group "$group" >/dev/null || [ -n "$earlier" ] || refuse "there is no group $group: add {group: $group, do: add}"
    case $verb:$group in
    leave:*) ! was "group $group" || changed=$changed,$group ;;
    *:root | *:sudo | *:wheel | *:docker | *:lxd | *:incus-admin | *:libvirt | *:disk | *:shadow)
      echo "warn the group $group is as good as root"
      ;;
    esac
    [ "$verb" != join ] || was "group $group" || changed=$changed,$group
  done
  case $verb:$(old expires) in
  add:*) echo "revert remove $object" ;;
  join:*) echo "revert ${changed:+leave $object groups=${changed#,}}" ;;
  leave:*) echo "revert ${changed:+join $object groups=${changed#,}}" ;;
  lock:) echo "revert unlock $object" ;;
  unlock:1) echo "revert lock $object" ;;
  lock:1 | unlock:) echo revert ;;
  esac
  case $verb in
  add) echo "rollback the account is removed" ;;
  *) echo "rollback the account is as before" ;;
  esac
  case $verb in
  join | leave | lock) echo "note its open sessions and running services stay as they are" ;;
  unlock) echo "note a locked password stays locked" ;;
  add) [ -n "$p_system" ] || echo "note it has no password: it needs a key to log in, and NOPASSWD to use sudo" ;;
  remove) echo "warn its files stay, and go to the next account that gets its number" ;;
  esac
  case $verb in add | unlock) ;; *) show_access ;; esac

save: |
  umask 077
  for file in passwd shadow group subuid subgid; do entry $file >"$dir/$file"; done
  memberships >"$dir/groups"
  { echo none && holders "$(field passwd 3)" "$(field passwd 4)"; } >"$dir/holders"
  [ ! -d "$(field passwd 6)" ] || : >"$dir/had-home"

apply: |
  case $verb in
  add)
    if [ -n "$p_system" ]; then
      set -- -r ${p_home:+-m} -d "${p_home:-/nonexistent}" -s "${p_shell:-/usr/sbin/nologin}"
    else
      set -- -m ${p_home:+-d "$p_home"} -s "${p_shell:-/bin/bash}"
    fi
    if getent group "$object" >/dev/null; then set -- "$@" -g "$object"; else set -- "$@" -U; fi
    useradd "$@" ${p_uid:+-u "$p_uid"} ${p_groups:+-G "$p_groups"} "$object"
    ;;
  remove) remove_user ;;
  join | leave) "$verb" $groups ;;
  lock) chage -E 1 "$object" ;;
  unlock) chage -E -1 "$object" ;;
  esac
  case $verb in add | join | leave) id "$object" ;; esac

undo: |
  case $verb:$(saved passwd 1):$(field passwd 1) in
  add::?*)
    remove_user
    [ ! -s "$dir/group" ] || [ -n "$(entry group)" ] || groupadd -g "$(saved group 3)" "$object"
    ;;
  remove:?*:) restore_user ;;
  join:?*:?* | leave:?*:?*)
    for name in $groups; do
      if grep -qxF "$name" "$dir/groups"; then join "$name"; else leave "$name"; fi
    done
    ;;
  *lock:?*:?*) chage -E "$(saved shadow 8 | grep . || echo -1)" "$object" ;;
  *) return 0 ;;
  esac
  echo "it is as before"
