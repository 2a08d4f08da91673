#!/usr/bin/env bash
# At least fifty of Debian's own packages go from their versions in the main suite to the newest. With the archive cut off
# and the server restarted, one key and one approval bring them back. The host's only archive is built here.
# shellcheck source=tests/lab/packages.sh
. "$(dirname -- "$0")/packages.sh" "$@"
# shellcheck source=tests/lab/screen.sh
. "$lab_dir/screen.sh"

boundary_of() { printf '%s\n' 'may package upgrade * offer=* except=*' 'may reboot * *' 'read /etc/hostname'; }

packages() { there 'dpkg-query -W; apt-mark showauto'; }
edits() { there 'tail -qn 1 /etc/nginx/nginx.conf /etc/login.defs /etc/security/limits.conf' | uniq -c | xargs; }
publish() { on bastion ln -sfn "$1" /srv/archive/now && there 'rm -rf /var/lib/apt/lists/*; apt-get -qq update'; } # old|new
start_archive() { on bastion systemd-run -q -u archive busybox httpd -f -p 8080 -h /srv/archive; }
has_kept() { [ "$(there "ls $kept" | grep -c '[.]deb$')" -ge "$1" ]; }

# Fill $tmp/archive/old and new with the host's packages that have a newer version than that of the main suite.
build_archive()
{
	local name version newest deb options
	mkdir -p "$tmp/apt/lists/partial" "$tmp"/archive/{old,new}
	on web1 cat /etc/apt/sources.list >"$tmp/apt/sources.list"
	options=(-o Dir::State::lists="$tmp/apt/lists" -o Dir::State::status=/dev/null -o Dir::Cache="$tmp/apt"
		-o Dir::Etc::sourcelist="$tmp/apt/sources.list" -o Dir::Etc::sourceparts=- -o APT::Sandbox::User=root)
	apt-get -qq "${options[@]}" update >"$tmp/apt/log" 2>&1 || skip "cannot read Debian's archive: $(tail -n 3 "$tmp/apt/log")"
	there "dpkg-query -W -f '\${Package}\n'" | xargs apt-cache "${options[@]}" madison |
		awk '!($1 in newest) { newest[$1] = $3 } $5 $6 !~ /ecurity/ && $3 != newest[$1] && !seen[$1]++ { print $1, $3, newest[$1] }' >"$tmp/versions"
	count=$(wc -l <"$tmp/versions")
	[ "$count" -ge 50 ] || skip "only $count packages of the host have two versions in Debian's archive"
	while read -r name version newest; do
		echo "$name=$version" >>"$tmp/old"
		echo "$name=$newest" >>"$tmp/new"
	done <"$tmp/versions"
	for version in old new; do
		(cd "$tmp/archive/$version" && xargs apt-get -qq "${options[@]}" download <"$tmp/$version") >"$tmp/apt/log" 2>&1 ||
			skip "cannot download the packages: $(tail -n 3 "$tmp/apt/log")"
		for deb in "$tmp/archive/$version"/*.deb; do
			name=${deb%/*}/$(dpkg-deb -f "$deb" Package).deb
			mv "$deb" "$name"
			index_entry "$name"
		done >"$tmp/archive/$version/Packages"
	done
}

prepare_hosts()
{
	build_archive
	tar -C "$tmp" --mode=a+rX -cf - archive | on bastion tar -C /srv -xf -
	start_archive
	there "echo 'deb [trusted=yes] http://$("$lab" addr bastion):8080/now ./' >/etc/apt/sources.list"
	until_true 30 "the archive" publish old
	there "DEBIAN_FRONTEND=noninteractive apt-get -qqy --allow-downgrades install $(xargs <"$tmp/old"); apt-get clean" >"$tmp/said" 2>&1 ||
		fail "the old versions: $(tail "$tmp/said")"
	there 'echo "# mine" | tee -a /etc/nginx/nginx.conf /etc/login.defs /etc/security/limits.conf; rm -f /run/reboot-required*' >/dev/null
}

update()
{
	sweep
	id=$(deck max proposal list --all | grep 'waiting.*Upgrade' | grep -o '^P-[0-9]*') || fail "no update is proposed"
	review "$id"
	start_approval web1
	if [[ $view = *'reboot host'* ]]; then
		until_true 900 "the end of the upgrade" is_down web1
		boot web1
	fi
	ends committed
}

all_hosts=(bastion web1) checks=(files units updates) watch=/etc/hostname
estate_make
keep_logins
give_max_his_key
old=$(packages)

say "a sweep fetches the files of the $count installed versions, before the archive drops them"
until_true 120 "the kept files" has_kept "$count"
same "$(there "find $kept ! -user root -o -perm /022")" '' "what others can write"
publish new

say "they are updated"
update
lacks "$view" 'NO ROLLBACK|cannot be reverted later.*package|may need the archive' "the review"
new=$(packages)
same "$(comm -13 <(sort <<<"$old") <(sort <<<"$new") | grep -c '	')" "$count" "the number of new versions"

say "with the archive cut off and the server restarted, U and one approval bring the old versions back"
on bastion systemctl stop archive
on bastion systemctl restart opsdeck
until_true 60 "the server" server_answers
screen_open max max --open "proposal/$id"
screen_wait 'U revert' 60
keys U
screen_wait "Revert $id" 120
say "U again chooses one package, and then all of them"
screen_wait 'U choose' 120
keys U o
enter 'Packages or applications' tzdata
screen_wait "Revert tzdata of $id" 120
screen_wait 'press (space|A)' 120
screen_print
keys U a
screen_wait "Revert $id" 120
screen_approve 'web1 as myself' 'Something is slow since.'
screen_wait 'committed as' 600
screen_close
same "$(packages)" "$old" "the packages, and which of them were installed by hand"
same "$(edits)" '3 # mine' "the edited files"
there 'systemctl -q is-active nginx ssh' || fail "a service is down"

say "those versions are skipped"
sweep
same "$(deck max get updates | grep -c 'skipped')" 26 "the rows of the table, of which the last counts the others"
lacks "$(deck max proposal list)" 'waiting.*Upgrade' "the proposals"

say "the edits survive the next upgrade too"
start_archive
id=$(propose '{param: updates_skip, value: null, host: web1}')
approve "$id" repo >/dev/null
update
same "$(packages)" "$new" "the packages"
same "$(edits)" '3 # mine' "the edited files"
say "done"
