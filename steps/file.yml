about: >-
  Write or remove a plain file. set is for a private file of NAME=VALUE lines: the content has only
  the lines to add or replace, and a NAME alone to remove one. The file's folder must exist, and its
  path must not lead through a symbolic link. The file keeps its ACL. One that is mounted into a
  container is overwritten in place, so that the container sees the change. Some files are tested
  after they are written: those of sshd, sudo, nginx, nftables and Docker Compose.
object: {name: PATH, pattern: '/.+', help: an absolute path}
verbs: [write, remove, set]
does: {write: write, remove: remove, set: set variables in}
default: write
params:
  owner: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; unchanged by default, root for a new file'}
  group: {pattern: '[A-Za-z0-9_][A-Za-z0-9_.@-]*', help: 'a name or number; unchanged by default, root for a new file'}
  mode: {pattern: '0[0-7]{3}', help: 'like "0644", in quotes; unchanged by default, 0644 for a new file, or 0600 with set or secrets'}
  copy: {pattern: '[0-9a-f]{16}', help: 'in place of a content, the id of an earlier one that the host has kept, in quotes'}
  secrets: {pattern: '[a-z][a-z0-9_,-]*', help: 'the names in [secret:NAME]; the server adds them'}

include: paths
shared: |
  new_mode=0644
  [ "$verb" != set ] && [ -z "$p_secrets" ] || new_mode=0600

  hold() {
    [ -f "$object" ] || refuse_other
    open_path
    [ -f $held ] || refuse_other
  }
  check_held() { [ "$(stat -c %d:%i "$name")" = "$(stat -Lc %d:%i $held)" ] || refuse "somebody has swapped a folder"; }
  refuse_other() { refuse "it is not a plain file; only plain files can be replaced"; }

  # describe PATH [as_nobody]
  describe() {
    path=$1
    shift
    # In one look, or the mode might be put back with a group that it never had.
    access=$("$@" stat -L -c '%u:%g %a' "$path")
    printf 'owner %s\nmode %04o\n' "${access% *}" "0${access#* }"
    echo "content $("$@" head -c 67108864 "$path" | keyed_sum)"
    describe_acl "$path" "$@"
  }
  describe_acl() {
    path=$1
    shift
    case $("$@" ls -Lld "$path") in
    ??????????+*)
      acl=$("$@" getfacl -cnpE "$path" 2>/dev/null) || acl="of $("$@" stat -L -c %Z "$path")"
      echo "ACL" $acl
      ;;
    esac
  }
  describe_as_root() {
    refuse_links "$object"
    if exists; then
      hold
      describe $held
    else
      echo absent
    fi
  }
  describe_as_nobody() {
    refuse_links "$object"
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
    if exists as_nobody 2>/dev/null; then as_nobody test -r "$object"; else is_reachable; fi
  }
  # True if the server could watch the file, and so learns nothing new from its hash.
  is_listed() {
    is_root && ! is_barred "$object" || return 1
    as_nobody test -e "$object" 2>/dev/null || listed hash "$object" || grep -qsxF "$object" "$var/written"
  }
  is_writable() {
    ! is_barred "$object" && { has_line file write "$object" '' || has_line file remove "$object" '' || has_line file set "$object" ''; }
  }
  # opsdeck's logins call sudo only for the lines that the stamp lists. The enrolment writes the same.
  renew_stamp() {
    stamp=/var/lib/opsdeck-sudo/stamp
    [ "$object" = /etc/sudoers.d/zz-opsdeck ] && [ -f "$object" ] && [ -f $stamp ] || return 0
    {
      sum <"$object"
      grep -F ' NOPASSWD: ' "$object" | while read -r login rule; do
        echo "$login:$(printf ' %s' "$rule" | sum | cut -c 1-12)"
      done
    } >$stamp.new
    mv $stamp.new $stamp
  }
  saved() { sed -n "s/^$1 //p" "$dir/was"; }

  # True if the open file is mounted somewhere by itself. Such a mount would keep showing the old
  # file after a rename.
  is_mounted() {
    inode=$(stat -Lc %d:%i $held)
    (set +f && grep -sHF "/${object##*/} " /proc/[0-9]*/mountinfo) |
      while read -r table _ _ _ target _; do
        [ "$(stat -Lc %d:%i "${table%/*}/root$(printf %b "$target")" 2>/dev/null)" != "$inode" ] || echo yes
      done | grep yes >/dev/null
  }
  # keeps_access OWNER MODE. Whoever has the file open must not see a content that is closed to them.
  keeps_access() {
    set -- "$1" "$2" $(stat -Lc '%u %g %U %G %a' $held)
    case $1 in "$3:$4" | "$5:$6" | "$3:$6" | "$5:$4") ;; *) return 1 ;; esac
    [ $((0$2)) = $((0$7)) ] || return 1
    # Without getfacl, only the very same file is known to have the same ACL.
    case $(saved ACL) in
    'of '*) identity | grep -qxFf "$dir/identity" ;;
    *) [ "$(describe_acl $held)" = "$(grep '^ACL ' "$dir/was")" ] ;;
    esac
  }
  # Print a word that no other file has had, if the file system knows the time of birth.
  identity() { stat -Lc %i@%w $held | tr -d ' ' | grep : || true; }
  # For the working folder and each above it, print who can pass through, unless everybody can.
  closed_folders() {
    ls -ldn $(echo "$parent" | awk -F / '{ for (up = "."; ++n < NF; up = up "/..") print up }') |
      while read -r bits _ uid gid rest; do
        case ${bits%.} in
        d?????[xs]??[xt]) ;;
        d?????[-S]??[-T]*) echo "$uid" ;;
        *+) echo "$uid $gid $bits" $(getfacl -acnpE "${rest##* }" 2>/dev/null || stat -c '%i %w' "${rest##* }") ;;
        *[-T]) echo "$uid and $gid" ;;
        *) echo "$uid and all but $gid" ;;
        esac
      done
  }
  # A folder may be all that has kept the old content private. So there must still be one like it, or one
  # that only its owner can enter.
  check_folders() {
    case $(saved owner):$(saved mode) in 0:*:??00) return ;; esac
    [ ! -s "$dir/closed" ] || closed_folders | awk '
      FILENAME == "-" { has[$0]; next }
      !($0 in has || $1 in has) { exit 1 }' - "$dir/closed" ||
      refuse "a folder above it is no longer as closed as it was; the old content is in $dir/old"
  }
  # A default ACL takes the place of the umask. BusyBox has no other way to tell.
  has_default_acl() {
    [ "$(for mask in 0 777; do umask $mask && : >$staged && stat -c %a $staged && rm -f $staged; done | xargs)" != '666 0' ]
  }

  # put SOURCE OWNER MODE
  put() {
    enter
    check_folders
    if is_clustered; then
      cat "$1" >"$stage"
      mv -T "$stage" "$name"
    elif ! { exists && hold && check_held && is_mounted; }; then
      replace "$@"
    elif keeps_access "$2" "$3"; then
      cat "$1" >$held
      sync $held
    else
      replace "$@"
      echo "its owner, mode or ACL has changed, so what has it mounted sees that only after a restart"
    fi
  }

  replace() {
    enter_stage
    [ ! -e "$dir/old" ] || cp --version >/dev/null 2>&1 || ! has_default_acl ||
      refuse "it would get the default ACL of its folder: install the cp of GNU coreutils"
    cat "$1" >$staged
    cp -a --attributes-only "$dir/old" $staged 2>/dev/null || true
    ! is_root || chown "$2" $staged
    # chown drops capabilities, which only the old content may have.
    [ "$1" != "$dir/old" ] || cp -a --attributes-only "$1" $staged 2>/dev/null || true
    [ "$1" != "$dir/old" ] || ! is_root || [ "$(stat -c %u:%g $staged)" = "$2" ] || chown "$2" $staged
    touch $staged
    chmod "$3" $staged
    sync $staged
    leave_stage
  }

  # Print the data, with the secrets of the old file in place of their tokens, of 21 bytes each.
  fill() {
    ! was hidden && ! was unread || refuse "its secrets may not be read"
    copied=0
    while read -r at from length; do
      tail -c +$((copied + 1)) "$dir/data" | head -c $((at - copied))
      tail -c +$((from + 1)) "$dir/old" | head -c "$length"
      copied=$((at + 21))
    done <"$dir/fill"
    tail -c +$((copied + 1)) "$dir/data"
  }
  # Put the named secrets into $dir/new. Their values are never an argument of a program.
  insert_secrets() {
    for secret in $(echo "$p_secrets" | tr , ' '); do
      value=$(cat "$var/secrets/$secret" && echo .) || refuse "this host has no secret $secret"
      value=${value%.} token="[secret:$secret]"
      [ "$verb" != set ] || [ "$(printf %s "$value" | wc -l)" = 0 ] || refuse "the secret $secret has several lines"
      rest=$(cat "$dir/new" && echo .)
      while [ "${rest#*"$token"}" != "$rest" ]; do
        printf %s%s "${rest%%"$token"*}" "$value"
        rest=${rest#*"$token"}
      done >"$dir/new"
      printf %s "${rest%.}" >>"$dir/new"
      grep -qsxF "$object" "$var/secrets/$secret.places" || echo "$object" >>"$var/secrets/$secret.places"
    done
  }
  # Print the old file with the lines of $dir/new in place of those for the same variables.
  merge_variables() {
    awk 'function name(s) { sub(/^[ \t]*(export[ \t]+)?/, "", s); sub(/[ \t]*=.*/, "", s); return s }
      function put(n) { if (!(n in written) && line[n] ~ /=/) print line[n]; written[n] = 1 }
      FILENAME == ARGV[1] { if ($0 != "") line[order[++count] = name($0)] = $0; next }
      open != "" { print; if (open == "\\" ? !/\\$/ : index($0, open)) open = ""; next }
      /^[ \t]*(#|$)/ { print; next }
      { value = $0; sub(/^[^=]*=[ \t]*/, "", value); quote = substr(value, 1, 1) }
      /\\$/ { open = "\\" }
      (quote == "\"" || quote == "\047") && !index(substr(value, 2), quote) { open = quote }
      !(name($0) in line) { print; next }
      open != "" { exit 1 }
      { put(name($0)) }
      END { for (i = 1; i <= count; i++) put(order[i]) }' "$dir/new" "$1"
  }
  set_variables() {
    ! grep -Evqx '([A-Za-z_][A-Za-z0-9_.-]*(=.*)?)?' "$dir/new" || refuse "each line must be NAME=VALUE or NAME"
    old=/dev/null
    [ ! -e "$dir/old" ] || { check_set && old=$dir/old; }
    merge_variables "$old" >"$dir/merged" || refuse "one of these variables has a value of several lines"
    mv "$dir/merged" "$dir/new"
  }
  check_copy() {
    [ -f "$var/copies/$p_copy" ] && [ "$(name_content <"$var/copies/$p_copy")" = "$p_copy" ] ||
      refuse "the host has no copy $p_copy of it"
  }
  # is_shown FILE TEXT: true if the file has the text that the review showed. A token in it stands for a part
  # of its line, and may have been put in quotes. For some programs, a carriage return begins a new line.
  is_shown() {
    [ "$(wc -l <"$2")" = "$(wc -l <"$1")" ] && tr '\0' '\1' <"$1" | awk -v data="$2" '
      BEGIN { while (n++ < 12) hex = hex "[0-9a-f]"; token = "(\"?\\[secret-" hex "\\]\"?)+" }
      (getline shown <data) < 1 || split($0, part, "\r.") > split(shown, part, "\r.") { exit 1 }
      { rest = "\n" $0 "\n"; count = split("\n" shown "\n", part, token) }
      { for (i = 1; i <= count; i++) if (at = index(rest, part[i])) rest = substr(rest, at + length(part[i])); else exit 1 }
      END { if ((getline shown <data) > 0) exit 1 }'
  }
  check_shown() {
    is_shown "$1" "$dir/data" ||
      refuse "the host's copy is not the text that the review showed: write the file with a content, or adopt it"
  }
  # split_lines FILE RANGES: put those lines into FILE.changed, and the others into FILE.rest.
  split_lines() {
    for range in $2; do echo "${range}d"; done >"$dir/ranges" &&
      tr '\0' '\1' <"$1" | sed -f "$dir/ranges" >"$1.rest" &&
      tr d p <"$dir/ranges" >"$dir/others" &&
      awk 1 "$1" | sed -n -f "$dir/others" >"$1.changed"
  }
  # The approver may not have seen the lines that the review calls unchanged.
  check_folded() {
    IFS=/ read -r removed added <"$dir/changed"
    true >>"$dir/removed"
    # The lines were counted in the data, so a token must not have brought further ones.
    [ "$(wc -l <"$dir/new")" = "$(wc -l <"$dir/data")" ] &&
      [ -e "$dir/reviewed" ] && split_lines "$dir/reviewed" "$removed" && split_lines "$dir/new" "$added" &&
      [ "$(sum <"$dir/reviewed.rest")" = "$(sum <"$dir/new.rest")" ] && is_shown "$dir/reviewed.changed" "$dir/removed" ||
      refuse "other lines would change than the review showed"
  }
  remember() {
    [ "$(stat -c %s "$1")" -le 1048576 ] || return 0
    kept=$(name_content <"$1")
    keep_copy "$kept" <"$1"
    sync "$var/copies/$kept" 2>/dev/null || true
  }
  # The rest of the file is private, so set must not make it readable to more accounts.
  check_set() {
    case $verb:$p_owner$p_group:${p_mode:-0600} in
    set::0?00 | write:* | remove:*) ;;
    *) refuse "set cannot give an existing file another owner or group, or a mode that lets others in" ;;
    esac
  }
  # True if standard input is the content that the state describes. Another file may have its name by now.
  is_described() { [ "$(head -c 67108864 | keyed_sum)" = "$(old content)" ]; }
  # With -C, the folders are the account's own, and only the file's mode counts.
  is_open_to_all() {
    if [ -n "$folder" ]; then
      case $(stat -c %A "$object" 2>/dev/null) in ???????r*) ;; *) return 1 ;; esac
    else
      is_public
    fi
  }

# A file that the boundary does not name is read with the rights of an ordinary account.
state: |
  case $object in
  /proc/* | /sys/* | /dev/*) refuse_other ;;
  esac
  if may_read "$object"; then
    said=$(describe_as_root)
  elif is_public; then
    said=$(describe_as_nobody)
  elif is_writable || is_listed; then
    said=$(
      describe_as_root
      ! exists || echo hidden
    )
  else
    said=unread
  fi
  echo "$said"
  case $said in
  *hidden) ;;
  *content*) ! is_sealed "$(echo "$said" | sed -n 's/^content \(.\{16\}\).*/\1/p')" || echo hidden ;;
  esac

content: |
  if was absent || was hidden || was unread; then
    return
  elif may_read "$object"; then
    hold
    text=$(head -c 1048577 <&3 | encode)
  else
    text=$(as_nobody head -c 1048577 "$object" | encode)
  fi
  decode() { printf %s "$text" | base64 -d; }
  # The server shows nothing of a larger file.
  decode | is_described || [ "$(decode | wc -c)" -gt 1048576 ] || refuse "somebody is changing it"
  decode

show: |
  is_root || [ -w "$parent" ] || need_root
  ! is_clustered || [ -z "$p_owner$p_group$p_mode" ] || refuse "/etc/pve sets owner and mode itself: leave them out"
  ! { is_open_to_all && as_anybody cat "$object" 2>/dev/null | is_described; } || echo public
  for secret in $(echo "$p_secrets" | tr , ' '); do
    case "$earlier " in
    *" secret "*) ;;
    *) [ -e "$var/secrets/$secret" ] || refuse "this host has no secret $secret: add a step before, like {secret: $secret, do: generate}" ;;
    esac
  done
  case ${p_secrets:+secrets}${p_copy:+copy}:$(old mode):${p_mode:-$(old mode)} in
  secrets*:???[4-7]) echo 'warn it gets a secret, and its mode lets EVERYBODY read it: give it mode "0600"' ;;
  *:???[0-3]:???[4-7] | copy::???[4-7]) echo "warn EVERYBODY on the host can then read it, with any secret in it" ;;
  esac
  if [ "$verb" = set ]; then
    echo "note only these lines change; the rest of the file stays"
    if may_read "$object" && [ -f "$object" ] && [ "${name%.env*}" != "$name" ]; then
      hold
      echo "note it has the variables" $(head -c 1048576 $held | sed -n 's/^\(export \)\{0,1\}\([A-Z][A-Z0-9_]\{0,63\}\)=[^=].*/\2/p')
    fi
  fi
  if [ -n "$p_copy" ]; then
    check_copy
    echo "note it gets the content that it had on $(date -ur "$var/copies/$p_copy" '+%F at %R UTC'), with the secrets of that time"
  fi
  if was unread; then
    fate=replaced
    [ "$verb" != set ] || fate=changed
    echo "warn NOT SHOWN AND NOT BOUND: whatever is there now is $fate; to see it, add \`read $object\` to the boundary"
    echo "rollback the file as the change finds it"
  elif was absent; then
    [ "$verb" != remove ] || refuse "it does not exist: there is nothing to remove"
    if is_root; then
      echo "note a new file: ${p_owner:-root}:${p_group:-root}, ${p_mode:-$new_mode}"
    else
      echo "note a new file: ${p_mode:-$new_mode}"
    fi
    [ -d "$parent" ] || [ -n "$earlier" ] || refuse "the folder $parent is missing"
    ! among "$earlier" package || echo "warn if a package brings this file, that text is replaced unseen; by default, it keeps its owner and mode"
    echo "rollback the file is removed"
  else
    case ${p_mode:-$(old mode)} in
    0*) ;;
    *) [ "$verb" = remove ] || refuse "it has a set-user-ID, set-group-ID or sticky bit: give a mode" ;;
    esac
    check_set
    owner=$(old owner)
    echo "note now $(name_of passwd "${owner%:*}"):$(name_of group "${owner#*:}"), $(old mode)"
    [ -z "$(old ACL)" ] || echo "note has the ACL $(old ACL)"
    echo "rollback the old file is put back"
    case $earlier in
    *package*) echo "warn it is replaced even if it changes during the package step" ;;
    esac
  fi
  [ "$verb" != remove ] || ! all_conffiles | grep -qxF "$object" ||
    echo "warn it is the configuration of a package: apt does not bring it back, and the package may fail to install without it"
  show_validator
  show_lockout

# A package may have brought the file since the states were compared. Secrets come only from the
# file that was compared.
save: |
  describe_as_root >"$dir/was"
  [ ! -e "$dir/fill" ] || earlier=
  case "$earlier" in
  *package*) ;;
  *) was unread || [ "$(cat "$dir/was")" = "$(printf '%s\n' "$state" | grep -vx hidden)" ] ||
    refuse "somebody has changed it just now" ;;
  esac
  grep -qx absent "$dir/was" && return
  enter
  check_held
  closed_folders >"$dir/closed"
  identity >"$dir/identity"
  cat $held >"$dir/old"
  [ "$(keyed_sum <"$dir/old")" = "$(saved content)" ] || refuse "it is too large, or somebody is changing it"
  cp -aL --attributes-only $held "$dir/old" 2>/dev/null || true
  [ "$(stat -Lc '%u:%g %04a' $held)" = "$(saved owner) $(saved mode)" ] || refuse "somebody is changing it"
  remember "$dir/old"

apply: |
  if [ "$verb" = remove ]; then
    enter
    rm -f "$name"
    sync . || is_clustered
    echo "result absent"
    return
  fi
  owner=$(saved owner)
  owner=${owner:-0:0}
  mode=${p_mode:-$(saved mode)}
  case ${mode:=$new_mode} in
  0*) ;;
  *) refuse "it has a set-user-ID, set-group-ID or sticky bit: give a mode" ;;
  esac
  if [ -n "$p_copy" ]; then
    check_copy
    [ ! -e "$dir/data" ] || check_shown "$var/copies/$p_copy"
    cat "$var/copies/$p_copy"
  elif [ -e "$dir/fill" ]; then
    fill
  else
    cat "$dir/data"
  fi >"$dir/new"
  [ ! -e "$dir/changed" ] || check_folded
  insert_secrets
  [ "$verb" != set ] || set_variables
  content=$(name_content <"$dir/new")
  if [ -n "$p_secrets" ] || { [ "$verb" = set ] && [ -e "$dir/old" ] && is_sealed "$(name_content <"$dir/old")"; }; then
    true >"$var/sealed/$content"
  fi
  sync "$dir/new" "$var/sealed"
  put "$dir/new" "${p_owner:-${owner%:*}}:${p_group:-${owner#*:}}" "$mode"
  remember "$dir/new"
  grep -qsxF "$object" "$var/written" || echo "$object" >>"$var/written"
  access=closed
  ! may_read "$object" || access=readable
  ! is_open_to_all || access=public
  echo "result $(stat -c 'file %a %u %g' "$object") $content $access"

# The firewall of Proxmox reads its files every ten seconds. A login before that would prove nothing.
healthy: |
  case $object in /etc/pve/*.fw) sleep 15 ;; esac
  now=$(describe_as_root)
  if [ "$verb" = remove ]; then
    [ "$now" = absent ] || refuse "it is still there"
    return
  fi
  case $now in
  *"content $(keyed_sum <"$dir/new")"*) ;;
  *) refuse "it has other content than was written" ;;
  esac
  case $now in
  *ACL*) ;;
  *) [ -z "$(saved ACL)" ] || refuse "it has lost its ACL" ;;
  esac

validate: |
  run_validator
  renew_stamp

# If somebody has changed the file since, that version is kept too.
undo: |
  [ -d "$parent" ] || ! grep -qx absent "$dir/was" || return 0
  enter
  remove_stage
  now=$(describe_as_root)
  [ "$now" != "$(cat "$dir/was")" ] || return 0
  if exists; then
    hold
    if ! cmp -s $held "$dir/new"; then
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
  renew_stamp
