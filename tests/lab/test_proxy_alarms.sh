#!/usr/bin/env bash
# The applications of test_proxies.sh, enrolled as the README says, with the default checks and times. A time with restarts and new
# certificates sends no message, and each fault sends one alarm. OPSDECK_QUIET_MINUTES sets the length of that time.
# shellcheck source=tests/lab/proxies.sh
. "$(dirname -- "$0")/proxies.sh" "$@"

checks=() sent=/var/lib/opsdeck/sent
in_estate() { on_docker "$(cat "$lab_dir/proxies/estate.sh"); $1" >/dev/null; }
messages() { on bastion sh -c "cat $sent 2>/dev/null" || true; }
has_message() { grep -q "$1" <<<"$(messages)"; }
certificate() { on bastion openssl s_client -connect docker1:443 </dev/null 2>/dev/null | openssl x509 -noout -serial; }

# fault BREAK HEAL CAUSE
fault()
{
	on bastion rm -f "$sent"
	in_estate "$1"
	until_true 300 "a message with: $3" has_message "$3"
	# Every check has had its turn by then, so a second alarm would come before the recovery.
	sweep
	sweep
	in_estate "$2; await_visitors"
	until_true 400 "the recovery of the site" has_message '"kind":"resolved".*services on docker1: ok'
	say "$1: $(messages)"
	same "$(messages | grep -vc '"resolved"')" 1 "the alarms after $1"
}

lab_up
install_build
# The hosts share the load of this machine, and have no package lists.
on bastion rm -r /usr/local/share/opsdeck/checks/{load,pressure,updates}
prepare_hosts
in_estate 'start_applications; start_traefik; start_caddy; start_nginx; await_visitors'
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host docker1'
as max opsdeck init ops --from-ssh-config >/dev/null
refused 0 "the setup" as max sudo opsdeck setup --yes
until_true 60 "the server" server_answers
keep_logins
refused 0 "the enrolment" deck max host enrol --all --yes
on bastion tee -a /etc/opsdeck/serve.yml >/dev/null <<<"channels: {phone: {type: program, run: [/usr/bin/tee, -a, $sent]}}"
on bastion systemctl restart opsdeck
until_true 60 "the server" server_answers
sweep
deck max status || true

old=$(certificate)
restarted=(traefik shop caddy tasks-db nginx library)
for ((minute = 0; minute < ${OPSDECK_QUIET_MINUTES:-5}; minute++)); do
	((minute % 5)) || in_estate "docker restart ${restarted[minute / 5 % ${#restarted[@]}]}"
	sleep 60
	lacks "$(messages)" 'docker1' "the messages of minute $minute"
done
((minute == 0)) || [ "$(certificate)" != "$old" ] || fail "Traefik has kept its certificate"
say "$minute quiet minutes"

fault 'docker pause diary' 'docker unpause diary' 'its container diary is frozen'
fault 'docker stop shop-db' 'docker start shop-db' 'its database shop-db has stopped'
fault 'docker network create back; docker network connect back wiki; docker network disconnect front wiki' \
	'docker network connect front wiki; docker network disconnect back wiki' "wiki has left the proxy's network"
fault 'move blog' 'docker restart nginx' 'nginx does not reach it, and may have its old address'
say "done"
