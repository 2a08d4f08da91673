# shellcheck shell=sh disable=SC2154 # program.sh sets the variables
# The real cockpit in tmux, for tests that have read program.sh. They start the server of tmux.

unset TMUX STY
terminal() { tmux -u -S "$tmp/outer" -f /dev/null "$@"; }
keys() { terminal send-keys "$@"; }
enter() { keys -l "$1" && keys Enter; }
until_true()
{
	end=$(($(date +%s) + patience))
	until "$@"; do
		[ "$(date +%s)" -lt $end ] || fail "never true: $*$(echo && terminal capture-pane -p)"
		sleep 0.1
	done
}
is_shown() { case $(terminal capture-pane -p) in *"$1"*) ;; *) return 1 ;; esac }
shows() { until_true is_shown "$1"; }
# cockpit COMMAND: in a new window.
cockpit() { terminal new-window -c "$tmp/ops" "$1" && shows "$(id -un)@"; }
# A cockpit writes to $HOME as it ends. GNU screen may keep Ctrl-Q for itself.
is_closed() { [ "$(terminal list-windows | wc -l)" = 1 ]; }
leave() { enter :q && until_true is_closed; }
