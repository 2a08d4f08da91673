#!/usr/bin/env bats
# An automatic rule stops when what its approval rests on changes, and when its time is over.

load ../tools/case.sh
load ../tools/auto.sh

setup()
{
	start_case
	make_auto_estate

	start_rule
}

@test "a rule stops when the reference changes" {
	echo new >"refs/a/files$file" && accept_edits
	stopped "reference changed"
}

@test "a rule stops when the check changes" {
	echo 'every: 2m' >>checks/files/check.yml && accept_edits
	stopped "check changed"
}

@test "a rule stops when an exception changes what the check compares" {
	echo '- {hosts: a, check: files, path: "*", ignore: [mode], reason: r}' >exceptions.yml
	git add exceptions.yml && accept_edits
	stopped "reference changed"
}

@test "a rule stops when the runbook changes" {
	mkdir runbooks && echo 'Ask first.' >runbooks/files.md && accept_edits
	stopped "runbook changed"
}

@test "a rule stops when the boundary changes" {
	mkdir -p refs/a/sudoers/etc && echo 'luna ALL=(ALL) ALL' >refs/a/sudoers/etc/sudoers && accept_edits
	stopped "boundary changed"
}

@test "a rule stops when a host joins the group" {
	sed -i 's/web: .a/&, b/' fleet.yml && accept_edits
	stopped "hosts changed"
}

@test "the rule expires" {
	sed -i 's/expires: .*/expires: 2001-01-01/' policy.yml && accept_edits
	stopped expired
	step="a new approval renews it"
	start_rule
	has "$(page)" "acts until"
}

@test "an approval lasts 90 days at most" {
	sed -i 's/expires: .*/expires: 2999-01-01/' policy.yml && accept_edits
	later $((90 * day))
	stopped "expired: an approval lasts 90 days at most"
}

@test "a rule stops when the clock is set back" {
	later -"$day"
	stopped "clock set back"
}

@test "a rule for what is as good as root is invalid, but the server goes on" {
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
}
