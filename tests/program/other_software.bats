#!/usr/bin/env bats
# Our scripts for hosts read apt and sshd rightly, and a check notices what drops out of a list.

load ../tools/case.sh

setup() { start_case; }

# package NAME VERSION [FIELD]: print an entry for apt's lists or dpkg's status.
package() { printf 'Package: %s\nVersion: %s\nArchitecture: all\n%s\n\n' "$1" "$2" "${3:-Filename: $1.deb$'\n'Size: 1}"; }

@test "an update is for security if any version that it includes is" {
	command -v apt-get || skip "there is no apt"
	cd "$tmp"
	mkdir -p etc/{apt.conf,preferences,sources.list}.d lists/partial
	printf 'Dir::%s "%s";\n' Etc "$tmp/etc" State "$tmp" State::status "$tmp/status" Cache "$tmp" >apt.conf
	printf 'deb [trusted=yes] file:/archive %s main\n' stable stable-security >etc/sources.list
	for name in overtaken fixed plain; do package $name 2 'Status: install ok installed'; done >status
	for name in overtaken fixed plain; do package $name 10; done >lists/_archive_dists_stable_main_binary-all_Packages
	{ package overtaken 3 && package fixed 2; } >lists/_archive_dists_stable-security_main_binary-all_Packages

	said=$(APT_CONFIG=$tmp/apt.conf sh <(cat "$src"/checks/updates/{passphrase,apt}.sh) 2>&1)
	has "$said" '3 upgraded'
	is "$(grep ^Security <<<"$said")" 'Security overtaken'
}

@test "the enrolment reads AllowUsers from sshd in either case" {
	functions=$(sed -n '/^sshd_settings/,/^)/p' "$src/src/host/login.sh")
	allows() { SSH_CONNECTION='' sh -c "id() { echo 0; }; sshd() { echo $1 Max; }; $functions; is_allowed $2 allowusers $2"; }
	for key in allowusers AllowUsers; do
		allows $key Max || fail "$key bars Max"
		! allows $key luna || fail "$key does not bar luna"
	done
}

@test "a trunk that vanishes is an alarm until it returns or has an exception" {
	git init -q -b main "$tmp/ops"
	cd "$tmp/ops"
	mkdir -p checks/asterisk
	sed '/^commands:/,/^facts:/{/^facts:/!d}; /^fail_after:/d; s/^applies:.*/applies: everywhere/' \
		"$src/checks/asterisk/check.yml" >checks/asterisk/check.yml
	cat >>checks/asterisk/check.yml <<-END
		commands:
		  channels: {argv: [/bin/echo, 0 active calls], read: lines}
		  registrations: {argv: [/bin/cat, $tmp/registrations], read: lines}
	END
	printf '%s\n' 'estate: e' 'hosts: {pbx: {transport: local}}' >fleet.yml
	git add -A && git commit -qm "an estate"
	with() {
		{ printf '%s/sip:sip.example.net auth Registered\n' "$@" && echo "Objects found: $#"; } >"$tmp/registrations"
		sweep
		said=$("$opsdeck" status --all | grep asterisk)
	}

	with home office
	with home
	with home
	has "$said" 'missing registration office'
	with home office
	has "$said" '2 registrations'
	with office
	"$opsdeck" except pbx asterisk -m "the contract has ended"
	with office
	has "$said" 'answers, 1 registration'
}
