# shellcheck shell=bash disable=SC2034
# A Compose project for docker1 that keeps rows in a volume and in a directory, and serves them over HTTP. Version 1
# reads the file "rows". The others migrate that to "table", and version 3 then exits. Sourced in place of common.sh.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"

all_hosts=(bastion docker1) checks=(files saved-data) host=docker1
up='compose: /srv/ledger, do: up, stays: 2s'
rows=0 disks=()

host_keys() { [ "$1" != docker1 ] || echo 'tags: [compose], watch: [/srv/ledger/compose.yaml]'; }
boundary_of()
{
	printf '%s\n' 'inspect command' 'inspect container-log *' 'may file * /srv/*' \
		'may compose * /srv/* images=* stays=* services=* project=* data=* mounts=* backup=* media=*'
}

prepare_hosts()
{
	on docker1 sh -es >/dev/null <<-'END'
		umask 022
		cd "$(mktemp -d)"
		mkdir bin
		cp /bin/busybox bin
		for program in sh sleep mv sync httpd wget; do ln -s busybox bin/$program; done
		cat >bin/run <<'RUN'
		#!/bin/sh
		for part in /www/volume /www/directory; do
			if [ $VERSION != 1 ] && mv $part/rows $part/table 2>/dev/null; then echo late >>$part/table; sync $part/table; fi
		done
		echo "version $VERSION starts"
		echo "password=treasure1"
		[ $VERSION != 3 ] || exit 3
		httpd -h /www
		trap exit TERM
		sleep 100000 & wait
		RUN
		chmod 0755 . bin/run
		for version in 1 2 3; do tar -cf - . | docker import -c 'CMD ["/bin/run"]' -c "ENV VERSION=$version" - ledger:$version; done
		docker tag ledger:1 helper
		mkdir -p /srv/ledger/files /mnt/movies
		cd /srv/ledger
		echo old >files/settings
		cat >compose.yaml <<'YAML'
		services:
		  app:
		    image: ledger:1
		    restart: always
		    network_mode: none
		    volumes: [data:/www/volume, ./files:/www/directory, /mnt/movies:/movies, /etc/hostname:/name:ro]
		  helper: {image: helper, restart: always, network_mode: none, volumes: [/www]}
		volumes: {data: {}}
		YAML
		docker compose up -d 2>/dev/null
	END
	add_row
}

# Move the project to a small file system, and Docker and the runner to another.
use_small_disks()
{
	local top device
	on docker1 systemctl stop docker.socket docker.service containerd.service
	for top in /srv /var/lib; do
		mkfs.ext4 -q -m 0 -b 4096 "$tmp/${top##*/}.img" 256M >/dev/null
		device=$(losetup -f --show "$tmp/${top##*/}.img")
		disks+=("$device")
		on docker1 sh -ec "mknod $top.disk b $(stat -c '%Hr %Lr' "$device"); mount $top.disk /media; cp -a $top/. /media
			umount /media; mount $top.disk $top; echo $top.disk $top ext4 >>/etc/fstab"
	done
	on docker1 sh -c 'systemctl daemon-reload; systemctl start docker.service'
}
clean_up() { [ ${#disks[@]} = 0 ] || losetup -d "${disks[@]}"; }

edit() { echo "file: /srv/ledger/compose.yaml, edit: [{old: '$1', new: '$2'}]"; } # OLD NEW
good=$(edit ledger:1 ledger:2) bad=$(edit ledger:1 ledger:3)
started() { on docker1 docker inspect -f '{{.State.StartedAt}}' ledger-app-1; }
in_app() { on docker1 docker exec ledger-app-1 sh -ec "$1"; }
add_row()
{
	rows=$((rows + 1))
	in_app "echo $rows >>/www/volume/rows; echo $rows >>/www/directory/rows; sync /www/*/rows"
}
# serves_all WHEN: version 1 serves every row, and the containers run with their restart policy.
serves_all()
{
	same "$(in_app 'wget -qO- 127.0.0.1/volume/rows 127.0.0.1/directory/rows' | xargs)" \
		"$({ seq $rows && seq $rows; } | xargs)" "the rows $1"
	same "$(on docker1 docker inspect -f '{{.Config.Image}} {{.State.Status}} {{.HostConfig.RestartPolicy.Name}}' ledger-{app,helper}-1 | xargs)" \
		'ledger:1 running always helper running always' "the containers $1"
}
# data_sets TYPE: print their IDs.
data_sets() { on docker1 find /var/lib/opsdeck-data/index -name about -exec cat {} + | awk -v type="$1" '$2 == type { print $1 }' | sort; }
has_no_copy() { [ -z "$(data_sets copy 2>/dev/null)" ]; }
# Print the last row of both tables in the data that was set aside last.
rows_aside()
{
	on docker1 sh -c "cut -f 1 /var/lib/opsdeck-data/index/$(data_sets aside | tail -n 1)/parts | sed 's|\$|/table|' |
		xargs tail -qn 1 2>/dev/null" | xargs
}
roll_back() { said=$(deck max proposal reject "$id" --roll-back -m "I have looked." 2>&1) || fail "the operator's rollback: $said"; }

# start_until 'PROGRAM PATTERN' STEP...: approve the steps, and return when the runner is about to call the program with
# such arguments. It waits there until go_on.
start_until()
{
	on docker1 install /dev/stdin "/usr/sbin/${1%% *}" <<-END
		#!/bin/sh
		case "\$*" in
		${1#* })
			/usr/bin/ln -sf /usr/bin/${1%% *} "\$0"
			touch /run/stalled
			while [ -e /run/stalled ]; do sleep 0.2; done
		esac
		exec /usr/bin/${1%% *} "\$@"
	END
	propose_steps "${@:2}"
	review "$id"
	start_approval docker1
	until_true 60 "the runner reaches $1" on docker1 test -e /run/stalled
}
go_on() { on docker1 rm -f /run/stalled; }

# Each stage, and the call of the runner that follows it.
stages=(
	'half restored:mv -T*/ledger_data/_data'
	'half copied:cp -aT*/ledger_data/_data*'
	'copied:mv */touched'
	'migrated:ln -sn?undo*'
	'restored:rm -rf*/index/*'
	'serving again:comm -13*/volumes'
)
change_has_ended() { [[ $(proposal_state "$id") =~ rolled-back|held|interrupted ]]; }

# at_each_stage NAME: run the failing upgrade once for each stage, and call fault_NAME there.
at_each_stage()
{
	local fault=$1 stage aside
	for stage in "${stages[@]}"; do
		say "$fault: ${stage%%:*}"
		add_row
		aside=$(data_sets aside 2>/dev/null) || true
		start_until "${stage#*:}" "$bad" "$up"
		if [[ $stage = serving* ]]; then
			add_row # a rollback that starts over must keep it
		fi
		"fault_$fault"
		wait "$approval" || true
		if [ "$fault" != disk ]; then
			until_true 120 "the change ends" change_has_ended
			ends rolled-back
		fi
		serves_all "after the fault"
		same "$(data_sets incomplete; data_sets copy)" '' "the copies that are left"
		case $fault:$stage in
		crash:*copied:* | disk:*copied:*) continue ;; # the new version has written nothing
		esac
		[ "$(data_sets aside)" != "$aside" ] || fail "nothing was set aside"
		same "$(rows_aside)" 'late late' "the newer rows"
	done
}
