about: >-
  Write or remove a plain file. Its folder must exist, and its path must not lead through a symbolic
  link. The file keeps its ACL. Some files are tested after they are written: those of sshd, sudo,
  nginx, nftables and Docker Compose.
object: {name: PATH, pattern: '/.+', help: an absolute path}
verbs: [write, remove]
default: write
params:
  owner: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; unchanged by default, root for a new file'}
  group: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; unchanged by default, root for a new file'}
  mode: {pattern: '0[0-7]{3}', help: 'like "0644", in quotes; unchanged by default, 0644 for a new file'}

shared: |
  parent=${object%/*}
  parent=${parent:-/}
  name=./${object##*/}
  stage=.opsdeck-$(printf %s "${dir%/*}" | sum | cut -c 1-12)

  # Whoever may write in a folder of the path can put a link there at any moment. So enter or open
  # first, and then check the path of what is open.
  enter() {
    cd -P "$parent" || refuse "the folder $parent is missing"
    [ "$(readlink /proc/self/cwd)" = "$parent" ] || refuse_link
  }
  hold() {
    [ -f "$object" ] || refuse_other
    exec 3<"$object"
    held=/proc/self/fd/3
    [ "$(readlink $held)" = "$object" ] || refuse_link
    [ -f $held ] || refuse_other
    [ "$(stat -Lc %h $held)" = 1 ] || refuse "it has more than one name (a hard link)"
  }
  refuse_link() { refuse "it is reached through a link: use the real path${1:+, $1}"; }
  refuse_other() { refuse "it is not a plain file; only plain files can be replaced"; }
  exists() { "$@" test -e "$object" || "$@" test -h "$object"; }

  # describe PATH [as_nobody]
  describe() {
    path=$1
    shift
    "$@" stat -L -c 'owner %u:%g' "$path"
    mode=$("$@" stat -L -c %a "$path")
    printf 'mode %04o\n' "0$mode"
    echo "content $("$@" head -c 67108864 "$path" | keyed_sum)"
    case $("$@" ls -Lld "$path") in
    ??????????+*)
      acl=$("$@" getfacl -cnpE "$path" 2>/dev/null) || acl="of $("$@" stat -L -c %Z "$path")"
      echo "ACL" $acl
      ;;
    esac
  }
  # Name the first link in the path, and tell nothing about what lies behind it.
  refuse_links() {
    above=$object link=
    while [ -n "$above" ]; do
      [ ! -h "$above" ] || link=$above
      above=${above%/*}
    done
    [ -n "$link" ] || return 0
    if is_root; then set -- as_nobody; fi
    real=$("$@" readlink -f "$link" 2>/dev/null) || refuse_link
    refuse_link "$real${object#"$link"}"
  }
  describe_as_root() {
    refuse_links
    if exists; then
      hold
      describe $held
    else
      echo absent
    fi
  }
  describe_as_nobody() {
    refuse_links
    if exists as_nobody; then
      as_nobody test -f "$object" || refuse_other
      describe "$object" as_nobody
    else
      echo absent
    fi
  }
  # True if every account can read the file, or see that there is none.
  is_public() {
    is_root && ! is_barred "$object" || return 1
    if exists as_nobody 2>/dev/null; then
      as_nobody test -r "$object"
      return
    fi
    above=$parent
    until [ "$above" = / ] || as_nobody test -e "$above" -o -h "$above" 2>/dev/null; do
      above=$(dirname "$above")
    done
    as_nobody test -x "$above" 2>/dev/null
  }
  is_writable() {
    ! is_barred "$object" && { has_line file write "$object" '' || has_line file remove "$object" ''; }
  }
  # name_of passwd|group ID
  name_of() { getent "$1" "$2" 2>/dev/null | cut -d : -f 1 | grep . || echo "$2"; }
  saved() { sed -n "s/^$1 //p" "$dir/was"; }

  # Somebody else may have given a folder this name, so remove only what put leaves behind.
  remove_stage() {
    (cd -P "$stage" && [ "$(readlink /proc/self/cwd)" = "${parent%/}/$stage" ] && rm -f new) 2>/dev/null || true
    rmdir "$stage" 2>/dev/null || true
  }

  # put SOURCE OWNER MODE: replace the file in one go, from a folder that only we can enter.
  put() {
    enter
    remove_stage
    mkdir -m 700 "$stage"
    cd -P "$stage"
    [ "$(readlink /proc/self/cwd) $(stat -c %u:%A . | tr S -)" = "${parent%/}/$stage $(id -u):drwx------" ] ||
      refuse "somebody has swapped a folder"
    cat "$1" >new
    cp -a --attributes-only "$dir/old" new 2>/dev/null || true
    ! is_root || chown "$2" new
    # chown drops capabilities, which only the old content may have.
    [ "$1" != "$dir/old" ] || cp -a --attributes-only "$1" new 2>/dev/null || true
    touch new
    chmod "$3" new
    sync new
    mv -T new "../$name"
    cd -P ..
    rmdir "$stage"
    sync .
  }

  # Set $validator to the command that tests this file, or to nothing.
  find_validator() {
    case $object in
    /etc/ssh/sshd_config | /etc/ssh/sshd_config.d/*) validator='sshd -t' ;;
    /etc/sudoers | /etc/sudoers.d/*)
      validator='visudo -c'
      if sudo -V 2>&1 | grep -q sudo-rs && command -v visudo-rs >/dev/null; then
        validator='visudo-rs -c'
      fi
      ;;
    /etc/nginx/*) validator='nginx -t' ;;
    /etc/nftables.conf) validator='nft -c -f /etc/nftables.conf' ;;
    */compose.y*ml | */docker-compose.y*ml)
      validator="docker compose -f $object config -q"
      [ "$verb" = write ] && docker compose version >/dev/null 2>&1 || validator=
      ;;
    *) validator= ;;
    esac
    command -v "${validator%% *}" >/dev/null 2>&1 || validator=
  }

  # Tell the review if the file can lock people out, and who has to read it first.
  show_lockout() {
    stem=${object##*/}
    stem=${stem%.conf}
    case $object in
    /etc/ssh/sshd_config* | /etc/ssh/ssh_host_*key*) show_needs reload ssh.service sshd.service ;;
    /etc/nftables* | /etc/sysconfig/nftables.conf) show_needs reload nftables.service ;;
    /etc/iptables/* | /etc/sysconfig/ip*tables) show_needs reload netfilter-persistent.service iptables.service ;;
    /etc/ufw/*) show_needs reload ufw.service ;;
    /etc/firewalld/*) show_needs reload firewalld.service ;;
    /etc/fail2ban/*) show_needs reload fail2ban.service ;;
    /etc/network/interfaces*) show_needs reload networking.service ;;
    /etc/systemd/network/*.link | /etc/netplan/* | /etc/NetworkManager/system-connections/*)
      show_access
      echo needs
      ;;
    /etc/systemd/network/*) show_needs reload systemd-networkd.service ;;
    /etc/dhcpcd.conf) show_needs reload dhcpcd.service ;;
    /etc/wireguard/*.conf) show_needs restart "wg-quick@$stem.service" ;;
    /etc/openvpn/server/*.conf) show_needs restart "openvpn-server@$stem.service" ;;
    /etc/openvpn/client/*.conf) show_needs restart "openvpn-client@$stem.service" ;;
    /etc/openvpn/*.conf) show_needs restart "openvpn@$stem.service" ;;
    /etc/default/* | /etc/sysconfig/* | /etc/conf.d/*) ! names_access "$stem" || show_needs restart "$stem.service" ;;
    /etc/systemd/system/*)
      stem=${object#/etc/systemd/system/}
      stem=${stem%%.d/*}
      ! names_access "$stem" || show_needs restart "$stem"
      ;;
    /etc/sudo* | /etc/doas.conf | /etc/pam.* | /etc/security/* | /etc/nsswitch.conf | /etc/ssh/* | /etc/dropbear/* | \
      /etc/passwd | /etc/shadow | /etc/group | /etc/shells | /etc/nologin | /etc/hosts.allow | /etc/hosts.deny | \
      */authorized_keys* | */.ssh/*) show_access ;;
    esac
  }

# A file that the boundary does not name is read with the rights of an ordinary account.
state: |
  case $object in
  /proc/* | /sys/* | /dev/*) refuse_other ;;
  esac
  if may_read "$object"; then
    describe_as_root
  elif is_public; then
    describe_as_nobody
  elif is_writable; then
    describe_as_root
    ! exists || echo hidden
  else
    echo unread
  fi

content: |
  if was absent || was hidden || was unread; then
    return
  elif may_read "$object"; then
    hold
    head -c 1048577 <&3
  else
    as_nobody head -c 1048577 "$object"
  fi

show: |
  is_root || [ -w "$parent" ] || need_root
  if was unread; then
    echo "warn NOT SHOWN AND NOT BOUND: whatever is there now is replaced; to see it, add \`read $object\` to the boundary"
    echo "rollback the file as the change finds it"
  elif was absent; then
    [ "$verb" = write ] || refuse "it does not exist: there is nothing to remove"
    if is_root; then
      echo "note a new file: ${p_owner:-root}:${p_group:-root}, ${p_mode:-0644}"
    else
      echo "note a new file: ${p_mode:-0644}"
    fi
    [ -d "$parent" ] || [ -n "$earlier" ] || refuse "the folder $parent is missing"
    echo "rollback the file is removed"
  else
    case ${p_mode:-$(old mode)} in
    0*) ;;
    *) [ "$verb" = remove ] || refuse "it has a set-user-ID, set-group-ID or sticky bit: give a mode" ;;
    esac
    owner=$(old owner)
    echo "note now $(name_of passwd "${owner%:*}"):$(name_of group "${owner#*:}"), $(old mode)"
    [ -z "$(old ACL)" ] || echo "note has the ACL $(old ACL)"
    ! was hidden || echo "warn the present text is not shown; to see it, add \`read $object\` to the boundary"
    echo "rollback the present content, owner and mode come back"
    case $earlier in
    *package*) echo "warn it is replaced even if it changes during the package step" ;;
    esac
  fi
  find_validator
  [ -z "$validator" ] || echo "note \`$validator\` must accept it"
  show_lockout

# A package may have brought the file since the states were compared.
save: |
  describe_as_root >"$dir/was"
  case "$earlier" in
  *package*) ;;
  *) was unread || [ "$(cat "$dir/was")" = "$(printf '%s\n' "$state" | grep -vx hidden)" ] ||
    refuse "somebody has changed it just now" ;;
  esac
  grep -qx absent "$dir/was" && return
  cat $held >"$dir/old"
  [ "$(keyed_sum <"$dir/old")" = "$(saved content)" ] || refuse "it is too large, or somebody is changing it"
  cp -aL --attributes-only $held "$dir/old" 2>/dev/null || true

apply: |
  if [ "$verb" = remove ]; then
    enter
    rm -f "$name"
    sync .
    return
  fi
  owner=$(saved owner)
  owner=${owner:-0:0}
  mode=${p_mode:-$(saved mode)}
  case ${mode:=0644} in
  0*) ;;
  *) refuse "it has a set-user-ID, set-group-ID or sticky bit: give a mode" ;;
  esac
  put "$dir/data" "${p_owner:-${owner%:*}}:${p_group:-${owner#*:}}" "$mode"

healthy: |
  now=$(describe_as_root)
  if [ "$verb" = remove ]; then
    [ "$now" = absent ] || refuse "it is still there"
    return
  fi
  case $now in
  *"content $(keyed_sum <"$dir/data")"*) ;;
  *) refuse "it has other content than was written" ;;
  esac
  case $now in
  *ACL*) ;;
  *) [ -z "$(saved ACL)" ] || refuse "it has lost its ACL" ;;
  esac

# A validator can be made to quote any file, so only a line number leaves the host.
validate: |
  find_validator
  [ -n "$validator" ] || return 0
  if $validator >"$dir/validator" 2>&1; then
    echo "\`$validator\` accepts it"
    return
  fi
  line=$(grep -F "$object" "$dir/validator" | sed -n 's/.*\(line \|[a-z]:\)\([0-9]\{1,6\}\).*/ at line \2/p' | head -n 1)
  refuse "\`$validator\` finds a mistake$line; to see it, run there: sudo cat $dir/validator"

# If somebody has changed the file since, that version is kept too.
undo: |
  [ -d "$parent" ] || ! grep -qx absent "$dir/was" || return 0
  enter
  remove_stage
  now=$(describe_as_root)
  [ "$now" != "$(cat "$dir/was")" ] || return 0
  if exists; then
    hold
    if ! cmp -s $held "$dir/data"; then
      [ "$(stat -Lc %s $held)" -le 67108864 ] || refuse "it has grown too large to keep a copy: move it away"
      [ ! -e "$dir/found" ] || mv "$dir/found" "$dir/found.$$"
      head -c 67108864 $held >"$dir/found"
      echo "it had been changed again; that version is in $dir/found"
    fi
  fi
  if grep -qx absent "$dir/was"; then
    rm -f "$name"
    echo "it is removed again"
  else
    put "$dir/old" "$(saved owner)" "$(saved mode)"
    echo "the old file is back"
  fi
