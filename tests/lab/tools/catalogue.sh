# shellcheck shell=bash
# The whole catalogue, on a host that has next to nothing of it and is said to have everything, on a
# plain one, and on one with containers and backups. What is not there is unknown and says so; what is
# there is well; the first sweep of them all is not cut short; and while nothing changes, no later one finds anything new.

tool_catalogue=whole
tool_hosts='bare plain store'
quiet='load_warn: 1000, load_crit: 1000, pressure_cpu_warn: 100, pressure_memory_warn: 100, pressure_io_warn: 100'
quiet+=', pressure_memory_crit: 100, pressure_io_crit: 100'
# The checks under `without` need a list of things to ask.
tool_fleet="tags: $(catalogue_tags)
without: [backup-presence, btrfs, dns-resolvers, dns-server, dns-zones, dumps, git-behind, http, mcp, mcp-http, monitoring-plugins, nvme, oidc, pdu-snmp,
  s3, smart, tls-endpoints, tls-files, ups]
params:
  $(tr -s ', ' '\n' <<<"$quiet" | paste -sd' \n' | sed '2,$s/^/  /')
  borg_repos: [/srv/none]
  harbor_url: http://127.0.0.1:9
  pbs_password_file: /etc/none
  pbs_repository: none
  prtg_url: http://127.0.0.1:9
  registry_debug_url: http://127.0.0.1:9
  restic_repos: [{name: /srv/none, password_file: /etc/none}]
  unifi_url: http://127.0.0.1:9"
tool_fleet_plain="tags: [linux]
params: {$quiet}"
tool_fleet_store="tags: [linux, containers, restic]
params: {$quiet, containers: [web, queue], restic_repos: [{name: /srv/restic, password_file: /etc/restic/password}]}"

tool_setup() # ROOT HOST
{
	[ "$2" != store ] || role_store "$2" "$1"
}

# Whoever has these tags has these on every Debian; the base image brings corosync, which is not set up.
# Without a budget, backup-test opens no repository and only makes a suggestion.
here_too='accounts|backup-coverage|backup-test|block-devices|clock|saved-data|compose-files|container-rights|containers|coverage|cron|disk|env-files|firewall|image-updates|jobs|load|logins|memory|mounts|package-log|path-modes|ports|pressure|reachable|release-support|restarts|services|units|sshd|ssh-failures|sudo-failures|sudo-rights|sudoers|suid|timers|unattended-upgrades|updates'
faults='could not be judged|the check is broken|not listed on the host|gives no reason|^unknown [a-z0-9-]+ *$'

# wrong WHAT CMD...: a line that CMD prints must not be there
wrong()
{
	local what=$1
	shift
	! "$@" | sed "s/^/FAIL catalogue: $what: /" | cut -c1-300 | grep .
}
odd() { grep "^$2 " "$lab/found.$1" | grep -vE "$3"; } # HOST STATE PATTERN
cut_short() { grep -iE 'time limit|cut short|deadline' "$lab"/found.*; }
few() { [ "$(wc -l <"$lab/found.$1")" -ge "$2" ] || echo "$1 has fewer than $2 findings"; } # HOST COUNT

# Findings without their figures, which may change.
words() { for h in bare plain store; do findings "$h" | sed "s/^/$h /; s/[0-9][0-9.]*/N/g"; done; }
changed()
{
	local i
	words >"$lab/first"
	for i in 1 2 3; do
		sweep
		words >"$lab/again"
		! grep -q 'deadline\|time limit' "$lab/again" || continue # this machine is busy
		diff "$lab/first" "$lab/again" || return 0
	done
}

tool_judge()
{
	local h rc=0
	for h in bare plain store; do findings "$h" >"$lab/found.$h"; done
	wrong 'not all were asked' few bare 100 || rc=1
	wrong 'not all were asked' few plain 20 || rc=1
	wrong 'cut short' cut_short || rc=1
	wrong 'crit, where nothing is' odd bare crit '^crit (quorum|qnetd|prtg|sites) ' || rc=1
	wrong 'ok, where nothing is' odd bare ok "^ok ($here_too) " || rc=1
	wrong 'unknown for no reason of the host' grep -hE "$faults" "$lab"/found.* || rc=1
	for h in plain store; do # without package lists
		wrong "$h is not well" grep -vE '^ok |^unknown updates ' "$lab/found.$h" || rc=1
	done
	wrong 'another sweep finds something else' changed || rc=1
	[ $rc != 0 ] || printf 'the whole catalogue: %s\n' "$(cut -d' ' -f1 "$lab"/found.* | sort | uniq -c | paste -sd, | tr -s ' ')"
	return $rc
}

turns units 'systemd-run -q --unit=hand false; until_true 10 systemctl is-failed hand' \
	'systemctl reset-failed hand' crit 'hand.service: failed' host=bare
