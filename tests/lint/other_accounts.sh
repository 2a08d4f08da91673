#!/bin/sh
# No check lends one account's rights to another, and no text advises a right that does more than read.
set -eu
cd "${OPSDECK_SRCDIR:-$(dirname "$0")/../..}"
status=0

# forbid ADVICE PATTERN FILE...
forbid()
{
	advice=$1
	shift
	if grep -nE "$@"; then
		echo "$advice"
		status=1
	fi
}

forbid 'change the account with as_account' '^[^#]*\b(setpriv|runuser|su|sudo) ' checks/*/*.sh
# shellcheck disable=SC2046 # one word for each file
forbid 'change the account with drop_root' '^[^#]*(--reuid|--userspec|\bsu -|\brunuser -|start-stop-daemon -S)' \
	$(find src/host steps -name '*.sh' ! -name drop_root.sh)
forbid 'a service controls files that this program obeys: run it with opsdeck-as' \
	'argv: \[[a-z/]*/(asterisk|fwconsole|gvm-cli|pihole|wazuh-control),' checks/*/check.yml
forbid 'pihole api shows its password to every account: use opsdeck-query' \
	'pihole,? api\b' checks/*/check.yml runbooks/*.md
forbid 'git runs programs that a checkout names: see checks/git-behind/compare.sh' \
	'/git,|\bgit .*-C ' checks/*/check.yml checks/*/*.sh
forbid 'ceph may take its configuration from the working directory: begin with -c' \
	'/ceph, ([^-]|-[^c])' checks/*/check.yml
forbid 'do not give the checks this right: run a fixed command with opsdeck-as' \
	'astctl|safe[.]directory|(usermod|adduser|gpasswd -a) .*(LOGIN|opsdeck-(read|check|exec))|(read login|opsdeck-check) (needs|in) the group' \
	runbooks/*.md docs/*.md checks/*/check.yml
exit $status
