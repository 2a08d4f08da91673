#!/usr/bin/env bash
# Under the unit: the link to twelve hosts is cut and joined, and each channel gets two messages. The receivers are
# Debian 13's ntfy (also through apprise), an SMTP server behind msmtp, and an imitation of Discord. The twelve hosts are
# addresses of web1, whose cable stands for the switch's uplink.
#   tests/long/notify.sh BUILD
# shellcheck source=tests/lab/common.sh
. "$(dirname -- "$0")/../lab/common.sh" "$@"

all_hosts=(bastion web1) checks=(reachable)
token=opensesame$$
web=/var/tmp/web

# Print the directory of a layer with these packages. An empty SUITE is the machine's own.
layer_with() # SUITE NAME PACKAGE...
{
	# shellcheck disable=SC2016 # expanded inside
	bash -euc 'lab_src=$0 suite=$1 packages=("${@:3}") images=${OPSDECK_LAB_DIR:-/var/tmp/opsdeck-lab}
		tool_machine= vm_modules=
		for part in machine base tool_layer; do . "$lab_src/$part.sh"; done
		{ need_machine; "$lab_src/lab" --suite "$suite" base; layer_make "$2"; } >&2
		echo "$layer"' "$lab_dir" "$@"
}
put() { on bastion sh -c "cat >$1"; }
fleet_yml()
{
	printf 'estate: lab\nsweep: {every: 1d, parallel: 32, deadline: 20s}\nhosts:\n  bastion: {address: %s}\n' "$("$lab" addr bastion)"
	for i in {101..112}; do echo "  h$i: {address: $net.$i, behind: switch-2}"; done
}

# What a receiver got: one line for each message.
got()
{
	case $1 in
	discord) on bastion cat $web/discord ;;
	mail) on bastion sh -c 'ls -tr /var/tmp/mail/new/* | xargs grep -h ^Subject:' ;;
	*) on bastion ntfy subscribe --poll -u max:max "http://127.0.0.1:2586/$1-$token" ;;
	esac
}
has_got() { [ "$(got "$1" | wc -l)" -ge "$2" ]; }
all_get() # COUNT PATTERN
{
	local receiver
	for receiver in discord mail ntfy apprise; do
		until_true 120 "message $1 for $receiver" has_got $receiver "$1"
		same "$(got $receiver | wc -l)" "$1" "messages for $receiver: $(got $receiver)"
		holds "$(got $receiver | tail -n 1)" "$2" "message $1 for $receiver"
	done
	got ntfy | tail -n 1 | json "d['title'], d['priority'], d['message'], sep='\n'"
}

tools=$(layer_with "${OPSDECK_LAB_SUITE:-}" mail msmtp-mta python3-aiosmtpd apprise strace)
ntfy=$(layer_with trixie ntfy ntfy)
lab_up
tar -C "$tools" -cf - usr | on bastion tar -C / -xf -
"$lab" put bastion "$ntfy/usr/bin/ntfy" /usr/bin/ntfy root:root 0755
"$lab" put bastion "$lab_dir/../tools/receiver.py" /usr/bin/receiver root:root 0755

say "the receivers, in the bastion's own network namespace"
on bastion mkdir -p /etc/ntfy $web
put /etc/ntfy/server.yml <<<'{listen-http: "127.0.0.1:2586", auth-file: /var/tmp/ntfy.db, auth-default-access: deny-all,
  listen-https: "127.0.0.1:443", key-file: /etc/ntfy/key, cert-file: /etc/ntfy/lab.crt, visitor-request-limit-burst: 100000}'
on bastion openssl req -x509 -newkey ed25519 -nodes -subj /CN=ntfy -addext subjectAltName=IP:127.0.0.1 \
	-keyout /etc/ntfy/key -out /etc/ntfy/lab.crt 2>/dev/null
put /etc/msmtprc <<<$'account default\nhost 127.0.0.1\nport 8025'
on bastion systemd-run -q -u ntfy ntfy serve
on bastion systemd-run -q -u web receiver $web
on bastion systemd-run -q -u smtp python3 -m aiosmtpd -n -l 127.0.0.1:8025 -c aiosmtpd.handlers.Mailbox /var/tmp/mail
until_true 30 "the receivers" on bastion bash -c ": </dev/tcp/127.0.0.1/2586 </dev/tcp/127.0.0.1/8025 && test -s $web/port"
on bastion env NTFY_PASSWORD=max ntfy user add --role=admin max 2>/dev/null
access=$(on bastion ntfy token add max 2>&1 | grep -o 'tk_[a-z0-9]*')

say "the estate"
net=$("$lab" addr web1) net=${net%.*}
for i in {101..112}; do on web1 ip addr add "$net.$i/24" dev host0; done
on web1 sh -c 'echo MaxStartups 100 >/etc/ssh/sshd_config.d/many.conf; systemctl restart ssh'
install_build
estate_repo
as max sh -ec 'echo "{confirm_after: 2s, group_every: 1s, briefing: never}" >notify.yml; git add -A; git commit -qm notify'
estate_setup
deck max proposal approve key:bastion --fingerprint "$(lab_fingerprint bastion)" >/dev/null
for i in {101..112}; do deck max proposal approve "key:h$i" --fingerprint "$(lab_fingerprint web1)" >/dev/null; done
sweep

say "channels are added to a running unit"
port=$(on bastion cat $web/port)
put /etc/opsdeck/chat <<<"http://127.0.0.1:$port/discord/1/$token"
put /etc/opsdeck/ping <<<"http://127.0.0.1:$port/ping/$token"
put /etc/opsdeck/phone <<<"https://127.0.0.1/ntfy-$token"$'\n'"$access"
put /etc/opsdeck/other <<<"ntfy://max:max@127.0.0.1:2586/apprise-$token"
on bastion sh -c 'cat >>/etc/opsdeck/serve.yml' <<END
channels:
  chat: {type: discord, secret: /etc/opsdeck/chat}
  phone: {type: ntfy, secret: /etc/opsdeck/phone}
  mail: {type: mail, to: [max@lab.example, vera@lab.example], from: opsdeck@lab.example}
  other: {type: program, run: [/usr/local/share/opsdeck/examples/apprise-channel], secret: /etc/opsdeck/other}
heartbeat: /etc/opsdeck/ping
END
as max sudo opsdeck setup --yes >"$tmp/setup" 2>&1 || fail "setup: $(cat "$tmp/setup")"
holds "$(as max sudo opsdeck setup)" '^Nothing to do' "the second run"
# Unlike ps, strace misses no process.
server=$(on bastion systemctl show -p MainPID --value opsdeck.service)
on bastion systemd-run -q -u trace strace -f -v -s 9999 -e trace=execve -o /var/tmp/started -p "$server"
until_true 30 "strace" on bastion grep -q 'TracerPid:.[1-9]' "/proc/$server/status"
refused 3 "an agent's test" deck luna doctor --channel
refused 1 "an agent reads the secret" as luna cat /etc/opsdeck/chat
refused 1 "an unknown certificate" deck max doctor --channel=phone
holds "$said" certificate "the reason"
on bastion sh -c 'cat /etc/ntfy/lab.crt >>/etc/ssl/certs/ca-certificates.crt'
deck max doctor --channel || fail "the test messages"
on bastion systemctl stop trace
all_get 1 "test message"

say "the link is cut"
break_it network
sweep
all_get 2 "unreachable: 12 hosts behind switch-2"
say "and joined"
heal_it network
for i in {101..112}; do on web1 ip addr replace "$net.$i/24" dev host0; done
sweep
all_get 3 "resolved.*switch-2"
until_true 30 "the ping" on bastion test -s $web/ping

say "long and hostile text arrives"
hostile=$(json "json.dumps({'id': 'x', 'title': 'x\nBcc: eve@lab.example ' + 'ü*' * 500, 'text': '@everyone €\n.\n' * 900})" <<<0)
for words in "discord /etc/opsdeck/chat" "ntfy /etc/opsdeck/phone" "mail max@lab.example opsdeck@lab.example"; do
	on bastion sh -c "opsdeck post $words" <<<"$hostile" || fail "post $words"
done
for receiver in discord ntfy; do holds "$(got $receiver | sed -n 4p)" '@everyone €' "the text for $receiver"; done
lacks "$(on bastion grep -rh ^X-RcptTo /var/tmp/mail)" eve "the recipients"
on bastion systemctl stop smtp
refused 75 "mail without a server" on bastion sh -c "echo '{\"title\": \"x\"}' | opsdeck post mail max@lab.example a@lab.example"

say "a token that ntfy refuses is reported"
on bastion ntfy token remove max "$access" 2>/dev/null
refused 1 "the test" deck max doctor --channel=phone
until_true 30 "the report" on bastion grep -q 'channel phone failed' $web/discord
holds "$(deck vera status)" 'channel phone: HTTP 401' "a viewer's status"

say "no token is shown or stored"
holds "$(on bastion cat /var/tmp/started)" '"post", "ntfy"' "the programs that were started"
lacks "$(on bastion cat "/proc/$server/maps")" libcurl "the server's libraries"
{
	on bastion journalctl -u opsdeck
	ops_git log -p --all
	# shellcheck disable=SC2086 # several words
	for command in status 'status --all' 'server info' history; do deck vera $command --json; done
	deck vera server audit --json
} | put /var/tmp/shown
refused 1 "the search for tokens" on bastion grep -rl -e $token -e "$access" /var/tmp/{shown,started} /var/lib/opsdeck
