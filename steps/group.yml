about: Add a local group, or remove one that has no members. To give it members, use a user step.
object: {name: GROUP, pattern: '[a-z_][a-z0-9_.-]{0,31}', help: the name of a group}
verbs: [add, remove]
destructive: [remove]
as_root: [add, remove]
params:
  gid: {pattern: '[1-9][0-9]{0,8}', help: 'a number, for add; the next free one by default'}

shared: |
  field() { getent group "$object" | cut -d : -f "$1"; }

state: |
  need_root
  command -v groupadd >/dev/null || refuse "this host has no groupadd: install the package passwd or shadow"
  if getent group "$object" >/dev/null; then echo "gid $(field 3)"; else echo absent; fi

show: |
  case $verb:$state in
  add:absent)
    [ -z "$p_gid" ] || ! getent group "$p_gid" >/dev/null || refuse "another group has the number $p_gid"
    echo "rollback the group is removed"
    echo "revert remove $object"
    ;;
  add:*) refuse "it exists" ;;
  remove:absent) refuse "there is no such group" ;;
  remove:*)
    [ -z "$(field 4)" ] || [ -n "$earlier" ] || refuse "it has members: let $(field 4) leave it first"
    echo "warn its files stay, and go to the next group that gets its number"
    echo "rollback the group is added again"
    echo "revert add $object gid=$(old gid)"
    ;;
  esac

# userdel takes an account's own group with it.
apply: |
  case $verb:$(field 3):$(field 4) in
  add:*) groupadd ${p_gid:+-g "$p_gid"} "$object" ;;
  remove::) ;;
  remove:*:) groupdel "$object" ;;
  *) refuse "it still has members: $(field 4)" ;;
  esac

undo: |
  case $verb:$(old gid):$(field 3) in
  add::?*) groupdel "$object" ;;
  remove:?*:) groupadd -g "$(old gid)" "$object" ;;
  *) return 0 ;;
  esac
  echo "it is as before"
