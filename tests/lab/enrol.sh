# shellcheck shell=bash
# What the stories of `opsdeck host enrol` share. Sourced in place of common.sh.
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "${BASH_SOURCE[0]}")/common.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"
# shellcheck source=tests/lab/small.sh
. "$lab_dir/small.sh"

password='lab pass\word' answers=0

# Five hosts that opsdeck has never met, and max with an ssh_config and a sudo password:
#   web1    plain, with tcsh; the jump host of node1
#   node1   refuses every other way in; the login is max.muster; not in known_hosts
#   node2   only root may log in, and there is no sudo
#   store1  has only an RSA key, on port 2222
#   router  BusyBox and dropbear, on port 22 of store1
untouched_hosts()
{
	local h
	lab_up
	install_build
	for h in "${all_hosts[@]}"; do
		on "$h" sh -ec 'chpasswd; { userdel -r opsdeck-read; userdel -r opsdeck-apply; } 2>/dev/null
			echo "%max ALL=(ALL:ALL) ALL" >/etc/sudoers.d/max' <<<"max:$password"
	done
	make_tcsh web1 max
	on node1 usermod -l max.muster max
	sshd_says node1 "AllowUsers *@$("$lab" addr web1)"
	on node2 sh -ec 'mkdir -p /root/.ssh; cp /home/max/.ssh/* /root/.ssh; rm -r /usr/bin/sudo /etc/sudoers*'
	sshd_says node2 'PermitRootLogin prohibit-password' 'AllowUsers root'
	make_busybox store1
	on store1 ssh-keygen -q -t rsa -b 2048 -N '' -f /etc/ssh/only_rsa
	sshd_says store1 'Port 2222' 'HostKey /etc/ssh/only_rsa'

	"$lab" put bastion "$("$lab" dir)/keys/max" /home/max/.ssh/id_ed25519 max:max 0600
	{
		grep -v node1 "$known_hosts"
		echo "[store1]:2222 $(on store1 cat /etc/ssh/only_rsa.pub)"
	} | as max tee .ssh/known_hosts >/dev/null
	as max install -m 0600 /dev/stdin .ssh/config <<-END
		Host web1
		Host node1
		  User max.muster
		  ProxyJump web1
		Host node2 router
		  User root
		Host router
		  HostName $("$lab" addr store1)
		Host store1
		  Port 2222
	END
	as max opsdeck init ops --from-ssh-config >/dev/null
	as max sed -i 's/^sweep:.*/sweep: {every: 10m, deadline: 5m}/' fleet.yml # for a busy machine
}

sshd_says() # HOST LINE...
{
	printf '%s\n' "${@:2}" | on "$1" sh -ec 'cat >/etc/ssh/sshd_config.d/05-enrol.conf; systemctl restart ssh.service'
}

# enrol_start ARGS...: on a terminal, which stays open afterwards
enrol_start()
{
	screen_open "enrol$answers" max enrol "$*; echo ended with \$?; read -r _"
}

# answer QUESTION TEXT
answer()
{
	screen_wait "$1|^ended with" 600
	screen_lacks '^ended with'
	type_text "$2"
	keys Enter
	answers=$((answers + 1))
}

# name_repository LOCATION [ACCOUNT PASSWORD-FILE ENV-FILE HOURS]: answer these questions. '' takes the default.
name_repository()
{
	local questions=(Repository Account 'Password file' 'Env file' Hours) text i=0
	for text; do answer_last "^  ${questions[i++]}.*\]: *$" "$text"; done
}

# As answer, for a question that may be on the screen several times. It returns when the answer has been read.
answer_last()
{
	local lines
	until_true 600 "the question /$1/" asks_now "$1"
	lines=$(transcript | wc -l)
	answer "$1" "$2"
	until_true 600 "the line after /$1/" has_more_lines "$lines"
}
transcript() { tmux -L "$screen_of" capture-pane -pJ -S - | grep '[^ ]'; }
unwrapped_transcript() { tmux -L "$screen_of" capture-pane -pJ -S - | sed -Ez 's/ +\n {6}([^ ])/ \1/g'; }
asks_now() { grep -Eq "$1|^ended with" <<<"$(transcript | tail -n 1)"; }
has_more_lines() { (($(transcript | wc -l) > $1)); }

# Leaves the terminal's text in $said.
enrol_end()
{
	screen_wait '^ended with' 600
	said=$(unwrapped_transcript)
	holds "$(screen_print)" '^ended with 0' "enrol"
	lacks "$said" 'lab pass' "the terminal"
	screen_close
}

# Each host is judged, and nothing that enrol did shows as a finding.
all_are_judged()
{
	local h all
	all=$(deck max status --all --json | json "'\n'.join(' '.join(str(f[k]) for k in ('host', 'check', 'state', 'summary'))
		for f in d['findings'])")
	grep -Ev '^\S+ \S+ ok ' <<<"$all" || true
	for h in "${all_hosts[@]}" router; do holds "$all" "^$h disk (ok|warn|crit)" "findings"; done
	for h in bastion web1 node1 store1; do holds "$all" "^$h sudoers ok" "findings"; done
	lacks "$all" '^\S+ \S+ unreachable|opsdeck host enrol|^\S+ (sudo|sshd|cron)\S* (drift|.*no reference)' "findings"
	lacks "${all/store1 sudo-rights warn max (ALL) NOPASSWD ALL/}" '^\S+ (\S+-failures|sudo-rights) [^o]' "findings"
	same "$(as max git status --short)" '' "the work tree"
}

# Start a channel at $url. Messages are appended to $tmp/messages.
start_channel()
{
	url=$(dirname "$("$lab" addr bastion | tr . /)" | tr / .).1
	/usr/bin/python3 - "$url" "$tmp" <<-'END' &
		import http.server, os, sys
		class Handler(http.server.BaseHTTPRequestHandler):
		    def do_POST(self):
		        with open(sys.argv[2] + '/messages', 'ab') as f: f.write(self.rfile.read(int(self.headers['Content-Length'])) + b'\n')
		        self.send_response(200)
		        self.end_headers()
		    def log_message(*_): pass
		server = http.server.HTTPServer((sys.argv[1], 0), Handler)
		server.timeout = 1
		with open(sys.argv[2] + '/port', 'w') as f: print(server.server_port, file=f)
		while os.path.isdir(sys.argv[2]): server.handle_request()
	END
	until_true 10 "the channel" test -s "$tmp/port"
	url=http://$url:$(cat "$tmp/port")/alarms
}

utc() { date -u +%FT%TZ; }
is_after() { [[ $(utc) > $1 ]]; }

# Whatever its interval.
every_check_runs_again()
{
	local before
	before=$(utc)
	until_true 1 "the next second" is_after "$before"
	sweep
	same "$(deck max status --all --json | json "[(f['host'], f['check'], f['summary']) for f in d['findings']
		if f['at'] <= '$before' or 'opsdeck host enrol' in str(f['summary'])]")" '[]' "checks that did not run"
}

failed_sudos() # HOST
{
	on "$1" sh -c 'journalctl --sync; journalctl -q -t sudo -o cat' | sed -E 's/(COMMAND=|\(command continued\)).*//' |
		grep -Ec 'failure|failed|incorrect password|password is required|not allowed|NOT in sudoers' || true
}

# stray_file_is_removed HOST [PASSWORD]: max leaves the permit, with the password if his sudo wants one.
stray_file_is_removed()
{
	local id
	on "$1" install -m 0440 /dev/stdin /etc/sudoers.d/stray <<<'luna ALL=(ALL) NOPASSWD: ALL'
	deck max sweep "$1" >/dev/null
	holds "$(finding "$1" sudoers)" '^drift' "the stray file"
	id=$(propose <<<"{restore: sudoers, host: $1}")
	review "$id"
	if [ $# = 1 ]; then
		approve_reviewed "$id" "$1 as myself" >"$tmp/approved" 2>&1 || fail "approve: $(cat "$tmp/approved")"
	else
		as max ssh -o StrictHostKeyChecking=accept-new "$1" true </dev/null # or he could not be sure who gets it
		screen_open "approve$answers" max proposal approve "$id" --review-hash "$shown" -m Stray. \
			--confirm "\"$1 as myself\"; echo ended with \$?; read -r _"
		answer 'sudo password' "$2"
		enrol_end
	fi
	same "$(proposal_state "$id")" committed "the proposal"
	on "$1" test ! -e /etc/sudoers.d/stray || fail "the stray file is still there"
}
