#!/usr/bin/env bash
# Which files of packages a host keeps, and who can use them. Also the services that an update leaves with old modules, and
# the removal of old kernels. The host's only archive is built here.
# shellcheck source=tests/lab/packages.sh
. "$(dirname -- "$0")/packages.sh" "$@"

all_hosts=(bastion web1) checks=(units updates restarts)
boundary_of() { printf '%s\n' 'inspect command' 'may package upgrade * offer=* except=* version=*'; }
estate_adopt() { :; }

publish() { there "cd /srv/archive; cat index-$1 >Packages; rm -rf /var/lib/apt/lists/*; apt-get -qq update"; } # PATTERN
versions() { on web1 dpkg-query -W "$@" | cut -f 2 | xargs; }
files() { there "ls $kept" | sed -n "s/^\($1_.*\)_all.deb/\1/p" | xargs; } # NAME
ends_as() # STATE [TYPED]
{
	said=$(approve_reviewed "$id" "${2:-web1}" 2>&1) || true
	same "$(proposal_state "$id")" "$1" "$id ($said)"
}
offer() # TITLE
{
	sweep
	id=$(deck max proposal list --all | grep "waiting.*$1" | grep -o '^P-[0-9]*' | sort -V | tail -n 1) || fail "no proposal $1: $(deck max get updates)"
	review "$id"
}
# by_apply_key NAME STEP: send a job as the gate would pass it on, and wait for its end.
by_apply_key()
{
	local job="job $1 web1"$'\n'"step $2"
	printf '1 start %s 0 %.64s\n%s\n' "$1" "$(sha256sum <<<"$job")" "$job" | on web1 "$runner" apply 2>&1 || true
}
has_event() { there "grep -q '^$2' /var/lib/opsdeck-host/jobs/$1/log"; }

estate_make
keep_logins
give_max_his_key

mkdir -m 755 "$tmp/archive"
for version in 1-1 1-2 1-3 1-4 1-5; do
	add_file 644 etc/lab-app.conf <<<"release $version"
	add_file 644 DEBIAN/conffiles <<</etc/lab-app.conf
	deb_source=app pack lab-app $version "lab-data (= $version)"
	deb_source=app pack lab-data $version
	deb_source=tool pack lab-tool $version
done
for version in 2-1 2-2 2-3; do
	add_file 644 usr/share/perl5/LabGreeting.pm <<<"sub greeting { '$version' } 1;"
	add_file 644 usr/share/java/greeting.jar <<<$version
	deb_source=greeting pack liblab-perl $version
done
add_file 644 lib/systemd/system/lab-other.service <<<$'[Service]\nExecStart=perl -e "fork; sleep"\nRestart=on-failure\n[Install]\nWantedBy=multi-user.target'
add_file 644 lib/systemd/system/lab-starter.service <<<$'[Service]\nExecStart=perl -e "system qw(perl -e sleep)"\n[Install]\nWantedBy=multi-user.target'
pack lab-other 2-1 perl-base
for number in 1 2 3 4 5 6; do
	add_file 644 boot/vmlinuz-6.1.0-$number-lab </dev/null
	deb_source=linux pack linux-image-6.1.0-$number-lab 6.$number
done
tar -C "$tmp" --mode=a+r -cf - archive | on web1 tar -C /srv -xf -
there 'rm -f /etc/apt/sources.list.d/*; echo "deb [trusted=yes] copy:/srv/archive ./" >/etc/apt/sources.list
	touch /var/lib/opsdeck-host/last-fetch'
publish 1-1
there 'apt-get -qqy install lab-app lab-tool; apt-get clean; echo mine >/etc/lab-app.conf' >/dev/null

say "a file that is not the one in the lists is not kept, and the review says so"
there 'cd /srv/archive; mv lab-tool_1-1.deb /srv; tr 1 7 </srv/lab-tool_1-1.deb | tee lab-tool_1-1.deb >/var/cache/apt/archives/lab-tool_1-1_all.deb'
keep_now
same "$(files 'lab-.*')" 'lab-app_1-1 lab-data_1-1' "the kept files"
publish '1-[12]'
offer Upgrade
holds "$view" 'may need the archive: lab-tool=1-1$' "the review"
there 'mv /srv/lab-tool_1-1.deb /srv/archive'
keep_now

say "a rollback needs no archive"
publish 1-2
change fails 'package: all, do: upgrade'
lacks "$view" 'NO ROLLBACK|may need the archive' "the review"
same "$(versions lab-app lab-data lab-tool)" '1-1 1-1 1-1' "the versions"

say "the agent proposes to revert one package, which takes its source along, and is skipped"
offer Upgrade
ends_as committed
update=$id words=$(deck max proposal review "$(propose "{revert: $id, only: lab-tool}")" </dev/null | grep -om 1 'update=[0-9a-f]*')
id=$(as_user luna propose "{revert: $update, only: lab-app}")
review "$id"
ends_as committed 'web1 as myself'
same "$(versions lab-app lab-data lab-tool) $(there 'cat /etc/lab-app.conf; apt-mark showauto lab-app lab-data' | xargs)" \
	'1-1 1-1 1-2 mine lab-data' "the versions, the edited file and apt's marks"
sweep
same "$(deck max get updates | grep -c 'lab-.*skipped')" 2 "the skipped versions"

say "the apply key cannot go back, by any words"
holds "$(by_apply_key a "package revert all $words")" 'outside the boundary' "a revert"
holds "$(by_apply_key b "package upgrade all $words")" 'outside the boundary' "an upgrade with its param"
by_apply_key c 'package upgrade lab-tool version=1-1' >/dev/null
until_true 60 "the end of the job" has_event c end
same "$(versions lab-tool)" 1-2 "the version after an upgrade to an older one"

say "nor by undoing a job of its own after a later update"
publish 1-3
by_apply_key d 'package upgrade lab-tool' >/dev/null
until_true 60 "the job" has_event d applied
publish 1-4
change committed 'package: lab-tool, do: upgrade'
on web1 "$runner" apply <<<'1 undo d 0' >/dev/null
until_true 60 "the end of the job" has_event d end
same "$(versions lab-tool)" 1-4 "the version after the old job was undone"

say "a revert leaves what has changed again"
id=$(propose "{revert: $update, title: again}")
review "$id"
holds "$view" 'NOT REVERTED, since they have changed again.*lab-tool' "the review"

say "after two weeks, only the installed and the previous version stay"
same "$(files lab-tool)" 'lab-tool_1-1 lab-tool_1-2 lab-tool_1-3 lab-tool_1-4' "the files"
there "cd $kept; for n in 1 2 3 4; do touch -d \"\$((30 - n)) days ago\" lab-tool_1-\${n}_all.deb; done"
keep_now
same "$(files lab-tool)" 'lab-tool_1-3 lab-tool_1-4' "the files"

say "the files take a quarter of the free space at most, and those of the latest update come first"
publish '1-[134]'
there "cp -a $kept /srv/kept; mount -t tmpfs -o size=128k,mode=700 kept $kept; cd /srv/kept; cp -a lab-tool_1-3* $kept
	mkdir $kept/updates; cp -p updates/\$(ls -t updates | sed -n 1p) $kept/updates"
keep_now
same "$(files 'lab-.*')" lab-tool_1-3 "the files on a small disk"
there "umount $kept"

say "a version that the lists have dropped is taken from apt's cache"
there "apt-get -qqy -o APT::Keep-Downloaded-Packages=true --allow-downgrades install lab-tool=1-3; rm -r $kept" >/dev/null
publish 1-5
change fails 'package: lab-tool, do: upgrade'
lacks "$view" 'NO ROLLBACK|may need the archive' "the review"
same "$(versions lab-tool)" 1-3 "the version"

say "a service that runs Perl is restarted for a module, unless its package rules that out and it starts no other programs"
there 'apt-mark hold lab-app lab-data lab-tool' >/dev/null
publish 2-1
there 'apt-get -qqy install liblab-perl lab-other' >/dev/null
for unit in site import; do
	on web1 sh -c "cat >/etc/systemd/system/$unit.service" <<-END
		[Service]
		ExecStart=perl -MLabGreeting -e 'open F, ">/run/$unit"; print F greeting; close F; sleep'
		$([ $unit = import ] || echo Restart=on-failure)
		[Install]
		WantedBy=multi-user.target
	END
done
on web1 sh -c 'cat >/etc/systemd/system/jar.service' <<<$'[Service]\nExecStart=sleep infinity\nStandardInput=file:/usr/share/java/greeting.jar\nRestart=always\n[Install]\nWantedBy=multi-user.target'
there 'systemctl -q enable --now site import jar lab-other lab-starter'
other=$(run_of lab-other)
publish 2-2
offer Upgrade
holds "$view" 'are restarted, at present: jar.service lab-starter.service site.service$' "the review"
holds "$view" 'may be jobs.*: import.service$' "the review"
ends_as committed
until_true 30 "the new module" there 'grep -qx 2-2 /run/site'
same "$(there 'cat /run/import') $(run_of lab-other)" "2-1 $other" "the job, and the other service"

say "one that may be a job is reported until it is restarted"
restarts() { deck max check run web1 restarts || true; }
holds "$(restarts)" 'import.service.*old version of a module' "the check"
lacks "$(restarts)" 'site.service' "the check"
there 'systemctl restart import'
lacks "$(restarts)" 'import.service' "the check"
publish 2-3
change fails 'package: liblab-perl, do: upgrade'
lacks "$(restarts)" 'of a module' "the check after a rollback"

say "old kernels are proposed for removal, but not the pinned one, nor the last that has booted"
publish "6.*"
there 'apt-mark hold liblab-perl; apt-get -qqy --mark-auto install "linux-image-.*-lab"
	mkdir -p /etc/kernel; echo 6.1.0-2-lab >/etc/kernel/proxmox-boot-pin' >/dev/null
sweep
lacks "$(deck max proposal list)" 'Remove old kernels' "the proposals while no earlier boot is known"
on web1 sh -c 'utmpdump -r >/var/log/wtmp 2>/dev/null' <<<'[2] [00000] [~~  ] [reboot  ] [~           ] [6.1.0-1-lab         ] [0.0.0.0        ] [2026-01-01T00:00:00,000000+00:00]'
offer 'Remove old kernels'
there 'true >/var/log/wtmp'
offer 'Remove old kernels'
holds "$(deck max proposal review updates </dev/null)" 'linux-image-6.1.0-3-lab' "the review of all updates"
ends_as committed 'web1 as myself'
holds "$(there 'ls /boot' | xargs)" '^vmlinuz-6.1.0-1-lab vmlinuz-6.1.0-2-lab (vmlinuz-6.1.0-5-lab )?vmlinuz-6.1.0-6-lab$' "the kernels"
say "done"
