#!/bin/sh
# An automatic rule stops when what its approval rests on changes, and when its time is over.
set -eu
# shellcheck source=tests/tools/auto.sh
. "$(dirname "$0")/../tools/auto.sh"

start_rule && keep

from_kept "the reference changes"
echo new >"refs/a/files$file" && accept_edits
stopped "reference changed"

from_kept "the check changes"
echo 'every: 2m' >>checks/files/check.yml && accept_edits
stopped "check changed"

from_kept "an exception changes what the check compares"
echo '- {hosts: a, check: files, path: "*", ignore: [mode], reason: r}' >exceptions.yml
git add exceptions.yml && accept_edits
stopped "reference changed"

from_kept "the runbook changes"
mkdir runbooks && echo 'Ask first.' >runbooks/files.md && accept_edits
stopped "runbook changed"

from_kept "the boundary changes"
mkdir -p refs/a/sudoers/etc && echo 'luna ALL=(ALL) ALL' >refs/a/sudoers/etc/sudoers && accept_edits
stopped "boundary changed"

from_kept "a host joins the group"
sed -i 's/web: .a/&, b/' fleet.yml && accept_edits
stopped "hosts changed"

from_kept "the rule expires"
sed -i 's/expires: .*/expires: 2001-01-01/' policy.yml && accept_edits
stopped expired
step="a new approval renews it"
start_rule
has "$(page)" "acts until"

from_kept "90 days at most"
sed -i 's/expires: .*/expires: 2999-01-01/' policy.yml && accept_edits
later $((90 * day))
stopped "expired: an approval lasts 90 days at most"

from_kept "the clock is set back"
later -$day
stopped "clock set back"

from_kept "a rule for what is as good as root is invalid, but the server goes on"
objects='/etc/pve/user.cfg /etc/vzdump.conf /etc/ufw/user.rules /etc/cron.d/x docker.service'
for object in $objects; do
	case $object in
	/*) scope="types: [file], from: reference, paths: [$object]" ;;
	*) scope="types: [unit], units: [$object]" ;;
	esac
	echo "  - {name: $object, $scope, groups: [web], action: auto, budget: {host: 1/1h, all: 5/1d}, expires: 2999-01-01}"
done >>policy.yml
accept_edits
for object in $objects; do
	refused 2 "$object cannot be auto" "$opsdeck" repo validate
done
has "$("$opsdeck" policy explain a)" "root may run or obey it"
drift wrong
acts
echo "auto_outdated: passed"
