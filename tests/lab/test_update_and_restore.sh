#!/usr/bin/env bash
# The real apt updates a package, and the real restic restores a directory. Each change is first rolled back, and then kept.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

all_hosts=(bastion web1) checks=(updates restic)
host_keys()
{
	[ "$1" = bastion ] || echo 'tags: [linux, restic], params: {restic_repos: [{name: /opt/restic, password_file: /etc/word}]}'
}
boundary_of() { printf '%s\n' 'inspect *' 'may package upgrade * offer=* except=*' 'may package refresh all daily=true'; }
estate_adopt() { :; } # neither check has a reference

# The service is that of the version 1-1 or 1-3. That of 1-2 cannot start.
prepare_hosts()
{
	mkdir -m 755 "$tmp/archive"
	for version in 1-1 1-2 1-3; do
		if [ $version = 1-2 ]; then echo broken; else on web1 cat /usr/bin/sleep; fi | add_file 755 usr/sbin/lab-web
		add_file 644 lib/systemd/system/lab-web.service <<<$'[Service]\nType=exec\nExecStart=/usr/sbin/lab-web infinity\n[Install]\nWantedBy=multi-user.target'
		pack lab-web $version
	done
	tar -C "$tmp" --mode=a+r -cf - archive | on web1 tar -C /srv -xf -
	on web1 sh -e >/dev/null <<-'END'
		umask 022
		rm -f /etc/apt/sources.list.d/*
		echo "deb [trusted=yes] copy:/srv/archive ./" >/etc/apt/sources.list
		dpkg -i /srv/archive/lab-web_1-1.deb
		systemctl -q enable --now lab-web
		mkdir /srv/site
		echo saved >/srv/site/page
		echo word >/etc/word
		export HOME=/root RESTIC_REPOSITORY=/opt/restic RESTIC_PASSWORD=word
		restic init
		restic backup /srv/site
		echo defaced >/srv/site/page
	END
	publish '1-[12]'
}
publish() { on web1 sh -ec "cd /srv/archive; cat index-$1 >Packages; rm -rf /var/lib/apt/lists/*; apt-get -qq update"; } # PATTERN

# approve_as STATE TYPED: review and approve the proposal $id.
approve_as()
{
	review "$id"
	said=$(approve_reviewed "$id" "$2" 2>&1) || true
	same "$(proposal_state "$id")" "$1" "$id ($said)"
}
update()
{
	sweep
	id=$(deck max proposal list --all | grep -o 'P-[0-9]*' | sort -V | tail -n 1)
	approve_as "$1" web1
}
service() { on web1 sh -c 'dpkg-query -W lab-web | cut -f 2; systemctl is-active lab-web' | xargs; }
main_pid() { on web1 systemctl show -p MainPID --value lab-web; }

estate_make
keep_logins
give_max_his_key
deck max host enrol web1 --yes >"$tmp/enrol" 2>&1 || fail "enrol: $(cat "$tmp/enrol")"

say "an update whose service does not start is rolled back"
update rolled-back
holds "$said" 'lab-web.service does not start' "the reason"
same "$(service)" '1-1 active' "the service after the rollback"

say "the next version is installed, and its service restarted"
publish '1-[123]'
pid=$(main_pid)
update committed
same "$(service)" '1-3 active' "the service after the update"
[ "$(main_pid)" != "$pid" ] || fail "the service still runs the old version"

say "a directory is restored beside the live one"
change committed "backup: /srv/site, do: restore, repository: /opt/restic, snapshot: '$(on web1 ls /opt/restic/snapshots | cut -c 1-8)'"
place=$(grep -o 'restored as /[^ ]*' <<<"$said" | cut -d ' ' -f 3)
same "$(on web1 cat /srv/site/page "$place/page" | xargs)" 'defaced saved' "the live and the restored page"

say "it replaces the live one, unless the verification fails"
replace="backup: /srv/site, do: replace, data: $(basename "$place" .1), accept: origin"
verify='verify: [{command: [/bin/false], host: web1}]' propose_steps "$replace"
approve_as rolled-back 'web1 as myself'
same "$(on web1 cat /srv/site/page)" defaced "the page after the rollback"
propose_steps "$replace"
approve_as committed 'web1 as myself'
same "$(on web1 cat /srv/site/page)" saved "the page after the replacement"
