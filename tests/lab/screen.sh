# shellcheck shell=bash
# The cockpit in a real terminal of 80x24, over a real login at the bastion. Sourced by test_*.sh.

# screen_open NAME USER ARGS...: a terminal of its own for each name.
screen_open()
{
	local user=$2
	# Each screen has its own socket, since a tmux server that was killed may not have exited yet.
	screen_of=opsdeck-lab-$$-$1-${#screens[@]}
	shift 2
	screens+=("$screen_of")
	LC_ALL=C.UTF-8 TERM=xterm-256color tmux -u -L "$screen_of" -f /dev/null new-session -d -x 80 -y 24 \
		"ssh -tt -F '$ssh_config' $user@bastion 'cd ops 2>/dev/null; LC_ALL=C.UTF-8 opsdeck $*'"
	tmux -L "$screen_of" set-option -g status off
	tmux -L "$screen_of" set-option -g escape-time 0
}

screen_close()
{
	tmux -L "$screen_of" kill-server 2>/dev/null || true
	screen_of=
}

screen_print() { tmux -u -L "$screen_of" capture-pane -p 2>/dev/null || true; }
screen_has() { grep -Eq -- "$1" <<<"$(screen_print)"; }

# screen_wait PATTERN [SECONDS]
screen_wait()
{
	until_true "${2:-10}" "on the screen: $1" screen_has "$1"
}
screen_lacks() { ! screen_has "$1" || fail "on the screen: $1"; }

keys() { tmux -L "$screen_of" send-keys "$@"; }
type_text() { tmux -L "$screen_of" send-keys -l "$1"; }

enter() # QUESTION ANSWER
{
	screen_wait "$1" 120
	type_text "$2"
	keys Enter
}

# next_page LAST: true once the review asks for something other than LAST, which is then in $asked.
next_page()
{
	asked=$(grep -Eo 'press (space for lines? [0-9]+-|A to approve)' <<<"$(screen_print)") && [ "$asked" != "$1" ]
}

# Read the review that is open to its end.
screen_read()
{
	local asked=''
	# One key for each page: a page that was never drawn does not count as read.
	while until_true 60 "the next page of the review" next_page "$asked" && [ "$asked" != 'press A to approve' ]; do
		keys Space
	done
}

# screen_approve TYPED REASON: read the review that is open to its end, and approve it. The caller waits for the
# outcome, such as 'committed as'.
screen_approve()
{
	screen_read
	keys A
	screen_wait "Type \"$1\" to approve plan" 60 # earlier keys are dropped
	type_text "$2"
	keys Tab
	screen_wait 'type the name exactly' 60
	type_text "$1"
	screen_wait 'approves plan' 60
	keys C-y
}
