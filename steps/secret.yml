about: >-
  Keep a secret on the host under a name. Where the content of a file step has [secret:NAME], the
  host writes its value. generate makes one unless it exists, and rotate a new one. take reads it
  from a file there. fetch gets it from the approver's own command. The host keeps all earlier values.
object: {name: NAME, pattern: '[a-z][a-z0-9_-]{0,63}', help: 'a name of small letters, digits, _ and -'}
verbs: [generate, rotate, take, fetch]
as_root: [rotate, take, fetch]
params:
  length: {pattern: '1[6-9]|[2-9][0-9]|1[01][0-9]|12[0-8]', help: 'of a new value, from 16 to 128 letters and digits; 32 by default'}
  from: {pattern: '/.+', help: 'for take: the absolute path of the file'}
  variable: {pattern: '[A-Za-z_][A-Za-z0-9_.-]*', help: 'for take: the name before = or : in its line'}

shared: |
  store=$var/secrets
  value=$store/$object

  # Print the value of each line like `NAME=x`, `NAME: "x"` or `- "NAME=x"`.
  find_values() {
    pattern=$(printf %s "$p_variable" | sed 's/\./\\./g')
    tr -d '\r' | sed -n -e 's/^[[:blank:]]*\(- *\|export  *\)\{0,1\}//' -e 's/[[:blank:]]*$//' \
      -e "s/^\([\"']\)\($pattern=.*\)\1\$/\2/" -e "/^$pattern[[:blank:]]*[:=]/!d" -e 's/^[^:=]*[:=][[:blank:]]*//' \
      -e "s/^\([\"']\)\(.*\)\1\$/\2/" -e p
  }
  take() {
    [ -f "$p_from" ] && ! is_barred "$p_from" || refuse "$p_from is no file that can be read"
    open_file "$p_from" && [ "$(stat -Lc %h /proc/self/fd/3)" = 1 ] ||
      refuse "$p_from is reached through a link: use the real path"
    found=$(head -c 1048576 <&3 | find_values | sort -u)
    [ -n "$found" ] || refuse "$p_from does not set $p_variable"
    [ "$(printf '%s\n' "$found" | wc -l)" = 1 ] || refuse "$p_from has several values for $p_variable"
    # These mean different things in different formats, so the value might not stay the same.
    case $found in
    *[\\\"\'\$]* | *[[:blank:]]\#* | [\|\>]*) refuse "its value has a quote, \\, \$ or a comment: use fetch" ;;
    esac
    printf %s "$found"
  }
  retire() { [ ! -e "$value" ] || cp "$value" "$store/.old/$object.$(sum <"$value" | name_content)"; }

state: if [ -e "$value" ]; then echo "value $(keyed_sum <"$value")"; else echo absent; fi

show: |
  case $verb:${p_from:+from}:${p_variable:+variable} in
  take:from:variable | generate:: | rotate:: | fetch::) ;;
  *) refuse "take needs from and variable, and no other verb has them" ;;
  esac
  if was absent; then
    [ "$verb" != rotate ] || refuse "this host has no such secret: generate or take it first"
    echo "note a new secret"
    echo "rollback its name is free again"
    echo revert
  elif [ "$verb" = generate ]; then
    echo "note it exists, and stays as it is"
    echo revert
  else
    echo "warn it gets a new value; only files that a later step writes get that"
    [ ! -e "$value.places" ] || sed 's/^/note it was written into /' "$value.places"
    echo "rollback it has its present value again"
  fi
  [ "$verb" != fetch ] || echo "note your command for it in ~/.config/opsdeck/secrets.yml runs when you approve"

save: |
  umask 077
  mkdir -p "$store/.old"
  [ ! -e "$value" ] || cp "$value" "$dir/old"

apply: |
  umask 077
  [ "$verb" != generate ] || [ ! -e "$value" ] || return 0
  case $verb in
  take) take ;;
  fetch) cat "$dir/data" ;;
  *) head -c 4096 /dev/urandom | tr -dc A-Za-z0-9 | cut -c "1-${p_length:-32}" | tr -d '\n' ;;
  esac >"$dir/new"
  [ -s "$dir/new" ] || refuse "its value is empty"
  retire
  cp "$dir/new" "$value.new"
  sync "$value.new" "$store/.old"
  mv "$value.new" "$value"

# A program may have got the new value in the meantime, so that is kept too.
undo: |
  [ -e "$dir/new" ] || return 0
  umask 077
  retire
  if [ -e "$dir/old" ]; then cp "$dir/old" "$value"; else rm -f "$value"; fi
  echo "it is as before"
