#!/usr/bin/env bash
# Auto rules install a security update and a patch version, with real apt and Docker, and leave the rest to a person.
# The host has no boundary line at first.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

all_hosts=(bastion docker1) checks=(files services updates image-updates)
host_keys() { [ "$1" != docker1 ] || echo 'tags: [linux, compose], watch: [/srv/shop/compose.yaml], params: {image_wait_days: 0}'; }
boundary_of() { echo 'inspect command'; }
release() { deb_source=$1 pack "$@"; } # NAME VERSION [DEPENDS]
prepare_hosts()
{
	local name
	for name in 1.2.3 1.2.4 1.3.0; do publish "app:$name" $name; done
	start_project shop app=app:1.2.3
	lend_curl docker1
	mkdir -m 755 "$tmp/archive"
	for name in lab-ssl lab-lib linux-image-lab; do release $name 1 && release $name 2; done
	release lab-ssl 3 'lab-lib (>= 2)'
	tar -C "$tmp" --mode=a+r -cf - archive | on docker1 tar -C /opt -xf -
	# shellcheck disable=SC2016 # the host expands it
	on docker1 sh -ec 'cd /opt; cp -a archive fixes; cat archive/index-[12] >archive/Packages; cd fixes; cp -p index-3 Packages
		printf "Label: Lab-Security\nDate: %s\nSHA256:\n %.64s %s Packages\n" "$(date -Ru)" "$(sha256sum Packages)" "$(wc -c <Packages)" >Release
		rm -f /etc/apt/sources.list.d/*; printf "deb [trusted=yes] copy:/opt/%s ./\n" archive fixes >/etc/apt/sources.list
		dpkg -i ./*_1.deb; apt-get -qq update; echo up >index.html
		systemd-run -q -u site busybox httpd -f -p 80 -h /opt/fixes' >/dev/null </dev/null
}
start_rule() # WHAT LINE
{
	id=$(deck max policy auto add docker1 "$1" | cut -d ' ' -f 1)
	review "$id"
	holds "$view" "$2" "the review"
	said=$(approve_reviewed "$id" 'auto as myself' 2>&1) || fail "$said"
}
set_windows() # WINDOWS
{
	id=$(propose "title: Move the window
reason: r
steps:
  - reference: policy.yml
    content: |
      maintenance: [$1]
$(ops_git show main:policy.yml | sed '/^maintenance:/d; s/^/      /')")
	approve "$id" repo >/dev/null
}
have_ended() { [ "$(deck max proposal list --all | grep -F '(auto' | grep -Ecv 'waiting|queued|running')" = 2 ]; }

estate_make
keep_logins
give_max_his_key
find_image_updates

say "each rule comes with its line"
# Whatever the time of day, no rule may act before both are there.
set_windows "$(on bastion date -d '6 hours' +%H:00-%H:59)"
start_rule security 'may package upgrade security'
start_rule /srv/shop "may compose patch /srv/shop in=compose.yaml from=$registry/app:1.2.[*]"

say "the window opens"
set_windows '00:00-12:00, 12:00-00:00'
say "$(deck max policy explain docker1)"
sweep
until_true 240 "both updates" have_ended
said=$(deck max policy explain docker1)
same "$(on docker1 dpkg-query -W lab-lib lab-ssl linux-image-lab | cut -f 2 | xargs)" '2 3 1' "the packages ($said)"
same "$(versions_of shop)" 1.2.4 "the image ($said)"
holds "$(deck max briefing | sed -n '/Ran unattended/,$p')" lab-ssl "the briefing"

say "the rest waits for a person"
find_image_updates
no_drift "the updates"
holds "$(deck max proposal list --all)" 'waiting.*Upgrade linux-image-lab' "the proposals"
holds "$(deck max proposal list --all)" 'waiting.*1.2.4 to 1.3.0' "the proposals"
lacks "$(deck max policy auto list)" stopped "the rules"
say "done"
