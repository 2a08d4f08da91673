# shellcheck shell=bash
# Works on the applications of proxies.sh from the cockpit. Sourced in place of common.sh.
# shellcheck source=tests/lab/proxies.sh
. "$(dirname -- "$0")/proxies.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

in_estate() { on_docker "$(cat "$lab_dir/proxies/estate.sh"); $1" >/dev/null; }

started_at() { on_docker "fact $1 .State.StartedAt"; }
variables() { on_docker "fact $1 .Config.Env"; }

# editor_does SCRIPT: the editor is this script, which gets the file as $1.
editor_does() { printf '#!/bin/sh\n%s\n' "$1" | on bastion install /dev/stdin /usr/bin/editor; }

# select_application NAME: in the table, from anywhere.
select_application()
{
	keys : && type_text apps && keys Enter
	screen_wait 'Applications'
	keys / && type_text "docker1 $1 " && keys Enter
	screen_wait " $1 on docker1: " 30
}

commit() # TYPED
{
	screen_read
	screen_print
	screen_approve "$1" 'A test.'
	screen_wait 'committed as' 180
}

nothing_is_wrong()
{
	sweep
	lacks "$(deck max status --all | grep -v backup-coverage)" '^(warn|crit|drift|unknown) ' "after $1"
}
