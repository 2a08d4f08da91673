#!/usr/bin/env bats
# The copy of a move, from one directory to another and without Docker. tests/lab/test_move.sh moves whole projects.
# shellcheck disable=SC2016 # code for sh

load ../tools/case.sh

setup()
{
	start_case
	cd -P "$tmp"
	mkdir -p lib old/{job,data} new/{job,index/1,store/1.1.stage} probe
	unshare -m sh -c 'mount --bind probe probe && mount -o remount,bind,nosymfollow probe' 2>/dev/null || skip 'it needs root, and a mount namespace'
	umask 022
	cat "$src"/src/host/{images/common,without_rights}.pl "$src"/src/host/drill/{common,sources,tables,dumps,logins,roles}.pl \
		"$src"/src/host/recover/{project,places,databases,frames,main}.pl | install /dev/stdin lib/opsdeck-recover
	{
		echo 'top=$PWD lib=$PWD/lib var=$PWD/var dir=$PWD/$1/job data_index=$PWD/new/index data_reserve_kib=1 p_parts=/srv/app tab="	" LC_ALL=C; export LC_ALL'
		cat "$src/src/host/no_links.sh" "$src"/steps/{datasets,parts,compose_send,compose_receive}.sh
		cat <<-'END'
			for name in need_namespace how_to_read each receive_images; do eval "$name() { :; }"; done
			refuse() { echo "refused: $1" >&2; exit 3; }
			free_kib() { echo 99999999; }
			old() { echo "/srv/app $top/old/data"; }
			running_ids() { cat "$top/running" 2>/dev/null || true; }
			describe_move() { echo 'part /srv/app'; }
			eval "${stand_ins-}"
			"$2_stream" 3<&0
		END
	} >functions
	echo 1 >new/job/fetched
	printf '%s\t/srv/app\n' "$PWD/new/store/1.1" >new/index/1/parts
	echo /srv/app >new/index/1/names
	echo yes >running
}

side() { unshare -m sh -efu ./functions "$@"; }
copy() { side old send </dev/null 2>&1 >stream && side new receive <stream 2>&1; }
copy_rest() { rm running && copy; }
listed() { (cd "$1" && find . -printf '%p %y %m %U:%G %n %l\n' -type f -exec cksum {} + | sort); }

# Make 25 changes that depend only on the seed. Few names make each type of file take the place of each other.
scramble()
(
	cd old/data || exit
	RANDOM=$1
	for ((n = 0; n < 25; n++)); do
		names=(a b 'c d' a/a a/b b/a a/b/$'e\nf' -r) one=./${names[RANDOM % 8]} other=./${names[RANDOM % 8]}
		case $((RANDOM % 9)) in
		0 | 1) mkdir -p "$one" ;;
		2 | 3) [ -h "$one" ] || echo "$RANDOM" >"$one" ;;
		4) mv -T "$one" "$other" ;;
		5) rm -rf "$one" ;;
		6) ln -sT "$tmp/outside/none" "$one" ;;
		7) ln -T "$one" "$other" ;;
		8) chown -h $((RANDOM % 3)):7 "$one" && [ ! -h "$one" ] && chmod 2750 "$one" ;;
		esac 2>/dev/null || true
	done
)

@test "whatever changes between the two copies, the new host ends with the same files" {
	cp -a new fresh
	for seed in 1 2 3 4 5 6; do
		step="seed $seed"
		rm -rf new old/job/* && cp -a fresh new && echo yes >running
		scramble $seed
		copy
		[ ! -e new/job/complete ] || fail "the copy of a running project counts as complete"
		scramble 1$seed
		copy_rest
		is "$(listed new/store/1.1)" "$(listed old/data)"
		[ -e new/job/complete ] || fail "not complete"
	done
}

@test "only what has changed is sent again" {
	head -c 3000000 /dev/urandom >old/data/large
	copy
	echo new >old/data/small
	copy_rest
	(($(wc -c <stream) < 100000)) || fail "the large file was sent twice"
	cmp {old/data,new/store/1.1}/large
}

@test "a write during the last copy fails the move" {
	echo one >old/data/file
	copy
	is "$(stand_ins='mv() { command mv "$@"; echo two >"$top/old/data/file"; }' copy_rest)" 'refused: written-while-stopped'
}

@test "a copy that differs is not complete" {
	echo one >old/data/file
	copy
	echo damaged >new/store/1.1.stage/data/file
	is "$(copy_rest)" 'refused: copy-differs'
	[ ! -e new/job/complete ] || fail complete
}

@test "a directory that is swapped for a link during the copy gives away no file of the host" {
	mkdir old/data/uploads private
	echo harmless >old/data/uploads/key
	echo secret-of-the-host >private/key
	stand_ins='touch() { command touch "$@"; [ ! -s "$dir/listed.new" ] || { rm -r "$top/old/data/uploads"; ln -s "$top/private" "$top/old/data/uploads"; }; }' copy
	[ -h old/data/uploads ] || fail "no swap"
	! grep -q secret-of-the-host stream || fail "the link was followed"
}

@test "the new host takes only the parts that the review has shown" {
	is "$(stand_ins='describe_move() { echo "part /etc"; }' copy)" 'refused: stream-unexpected'
}

# planning CODE: run it with the scripts of both hosts, for the project /srv/app. The container "other" has the mount in $above.
planning()
{
	cat "$src"/src/host/runner/boundary.sh "$src"/steps/{datasets,parts,volumes,compose_send,compose_receive}.sh - >planning <<-'END'
		for name in is_barred is_kernel has_mount_point is_system_path is_login_home is_on_file_server; do eval "$name() { false; }"; done
		for name in mount_points container_ids may_obey store_for copy_obstacle; do eval "$name() { :; }"; done
		fact() { echo "$1"; }
		refuse() { echo "refused: $1 ${3-}"; exit; }
		docker() { echo "${projects-}"; }
		foreign_mounts() { printf 'other\t%s\t/data\t%s\n' "${above-/nowhere}" "${writes-true}"; }
		present_mounts() { printf 'app\t%s\t/data\ttrue\n' "$PWD/old/data"; }
		move_sources() { printf '%s\t%s\n' "$PWD/old/data" "$PWD/old/data"; }
		eval "$1"
	END
	env object="${object-/srv/app}" lib=/lib no_links=/proc/self tab=$'\t' newline=$'\n' p_media= sh -efu planning "$1"
}

@test "data that another container has through a directory above it is shared" {
	touch old/data/film
	is "$(above=$PWD/old planning move_plan)" 'refused: source-shared containers=other'
	is "$(above=$PWD/old planning 'placing_state "$PWD/old/data"')" 'refused: cannot-place why=used-here'
	is "$(above=$PWD/old planning 'placing_state "$PWD/old/new"')" ''
	step='a reader does not prevent the move, but keeps the data'
	has "$(above=$PWD/old writes=false planning move_plan)" part
	is "$(above=$PWD/old writes=false planning leftover_paths)" ''
	step='a manager of projects, or a mount of the whole host, does not count'
	is "$(above=$PWD object=$PWD/old planning leftover_paths) $(above=/ planning leftover_paths)" "$PWD/old/data $PWD/old/data"
}

@test "only a project below a path keeps that from being replaced" {
	is "$(projects=/config/x/ planning 'placing_state /config')" 'refused: cannot-place why=other-project-there'
	is "$(projects=/opt/config/x/ planning 'placing_state /config')" ''
}

@test "a review refuses replicas that each have a volume without a name" {
	is "$(planning 'move_sources() { printf "%s\tapp:/data\n" "$PWD/old/data" "$PWD/old/job"; }; move_plan' | tail -n 1)" 'refused: source-twice '
}

@test "a directory that cannot be listed fails the move" {
	mkdir old/data/damaged
	echo one >old/data/damaged/file
	copy
	is "$(stand_ins='[ "$1" = new ] || find() { command find "$@" | grep -vz damaged/; echo "find: Input/output error" >&2; false; }' copy_rest)" 'refused: cannot-send'
}

@test "a lost+found that root may not read does not matter" {
	install -d -m 700 -o 65534 old/data/lost+found
	echo one >old/data/file
	side() { unshare -m setpriv --bounding-set -dac_override,-dac_read_search sh -efu ./functions "$@"; }
	is "$(copy_rest)" ''
	cmp {old/data,new/store/1.1}/file
}
