# shellcheck shell=sh disable=SC2154 # program.sh sets the variables
# The replayed hosts of the recorded installation, and its server.

prepare_hosts()
{
	export OPSDECK_STATE="$tmp/state" OPSDECK_REPO="$tmp/ops" TZ=UTC
	mkdir "$tmp/data/checks"
	cp -R "$src/checks/files" "$src/checks/disk" "$tmp/data/checks"
}

# set_host HOST PERCENT LINE: how full its disk is, and the last line of its motd.
set_host()
{
	mkdir -p "$tmp/hosts/$1"
	echo "/dev/sda1 ext4 100 $2 $((100 - $2)) $2% /srv" >"$tmp/hosts/$1/disk.df.out"
	echo "/dev/sda1 ext4 100 1 99 1% /srv" >"$tmp/hosts/$1/disk.inodes.out"
	cat >"$tmp/hosts/$1/files.tree.out" <<-END
		opsdeck-host 1
		entry public 81a4 0 0 /etc/motd
		sum $(printf 'Welcome\n%s\n' "$3" | sha256sum | cut -d ' ' -f 1) /etc/motd
		data $(printf 'Welcome\n%s\n' "$3" | base64) /etc/motd
		end
	END
}

break_hosts()
{
	set_host web1 99 "Updated on Tuesday"
	set_host web2 99 "Updated on Tuesday"
	set_host nas 99 "Edited by hand"
}

# run_server LINGER. fleet.yml has relative paths, so the server must run in $tmp.
run_server() { (cd "$tmp" && exec "$opsdeck" server run --on-demand --linger "$1"); }
start_server()
{
	rm -f "$tmp/state/sock"
	run_server 2m 2>>"$tmp/server.log" &
	wait_for test -S "$tmp/state/sock"
}
stop_server()
{
	"$opsdeck" server stop >/dev/null
	flock "$tmp/state/store.lock" true
}
