#!/usr/bin/env bats
# A replacement that copies its data, and its rollback. tests/lab/test_backup_copied.sh has the whole step, on a real mount.
# shellcheck disable=SC2016 # code for sh

load ../tools/case.sh

setup()
{
	start_case
	[ "$(id -u)" = 0 ] || skip 'the private directory must be that of root'
	cd -P "$tmp"
	umask 022
	{
		echo 'need_root() { :; }; object=$PWD/w/open/album p_repository= p_data=new dir=$PWD/w/job data_index=$PWD/w/index top=$PWD newline="
"'
		cat "$src/src/host/no_links.sh" "$src"/steps/{datasets,parts,cross_move,backup}.sh
		cat <<-'END'
			for name in fact how_to_read control await_consumers other_users bind_mount_of facts check_entered_parents \
				open_store describe_set examine_aside remove_acl sync; do eval "$name() { :; }"; done
			refuse() { echo "$1"; exit 1; }
			has_mount_point() { false; }
			spare_kib() { echo 9999; }
			free_kib() { echo "${free:-9999}"; }
			read_set() { type=restored place=$top/w/store/new kib=4; }
			new_set() { echo old >"$1"; }
			old() { case $1 in copied) echo yes ;; identity) identity_of "$top/w/open" ;; present) describe "$path" ;; esac; }
			# The job dies after the rename with the number $last.
			mv() { command mv "$@" || return; echo >>"$top/renames"; [ "$(wc -l <"$top/renames")" != "$last" ] || kill -KILL 0; }
			eval "${stand_ins-}"
			"replace_$1"
		END
	} >functions
	prepare
}

prepare()
{
	rm -rf w
	mkdir -p w/{job,open/album,store/new,index/{new,old}}
	echo present >w/open/album/file
	echo restored >w/store/new/file
	for set in new old; do echo "$PWD/w/store/$set" | tee w/index/$set/{about,parts} w/job/{about,state} >/dev/null; done
}

phase() { rm -f renames; last=${2-} setsid -w sh -efu ./functions "$1" 2>&1; } # apply|undo [LAST_RENAME]
contents() { (cd w && grep -r . open store | sort | xargs); }
before='open/album/file:present store/new/file:restored'

@test "a rollback works after a crash at any rename" {
	for ((n = 1; ; n++)); do
		step="apply ends after rename $n"
		prepare
		! phase apply $n >/dev/null || break
		is "$(phase undo)$(contents)" "$before"
	done 2>/dev/null
	is "$(contents)" 'open/album/file:restored store/old/file:present'
}

@test "a rollback can be repeated after a crash at any rename" {
	phase apply
	for ((n = 1; ; n++)); do
		step="undo ends after rename $n"
		! phase undo $n >/dev/null || break
		is "$(phase undo)$(contents)" "$before"
		prepare
		phase apply
	done 2>/dev/null
	is "$(contents)" "$before"
}

@test "a file that cannot be deleted holds up neither the step nor its rollback" {
	export stand_ins='rm() { case "$* $(ls)" in *gone*gone*) return 1 ;; esac; command rm "$@"; }'
	phase apply
	is "$(cat w/open/album/file)" restored
	phase undo
	is "$(cat w/open/album/file)" present
}

@test "nothing is touched without room on the mount for the way back" {
	head -c 100K /dev/urandom >w/open/album/large
	is "$(free=50 phase apply) $(cat w/open/album/file)" 'no-room-back present'
}

@test "another directory of root is not taken for the private one" {
	stand_ins='cp() { kill -KILL 0; }' phase apply 2>/dev/null || true
	transit=$(echo w/open/.opsdeck-*)
	mv "$transit" w/away
	install -dm 700 "$transit" "$transit/new"
	is "$(phase undo) $(ls "$transit")" 'no-transit new'
	rm -r "$transit"
	mv w/away "$transit"
	is "$(phase undo)$(contents)" "$before"
}
