#!/usr/bin/env bats
# The gate as root installs it: the sudoers file, and the accounts that run commands.
# Private mounts and process IDs keep all of that away from the real system.

load ../tools/case.sh
load ../tools/gate.sh

install_gate() { printf '%s\n' "$installer" | sh; }

# send LOGIN ROLE REQUEST
send() { printf '%s\n' "$3" | setpriv --reuid="$1" "$lib/gate-$2"; }

# is_hung CAN-KILL
is_hung() { sh -c '. "$1"; can_kill=$2; find_timeout; find_hung root -1 "/bin/sleep 200"' sh "$src/src/host/entries.sh" "$1"; }

try_gate()
{
	for directory in /run /usr/local /var/lib /var/log; do
		mount -n -t tmpfs -o mode=755 none $directory
	done
	mkdir /run/upper /run/work
	if ! mount -t overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work none /etc; then
		touch "$tmp/no-overlay"
		return
	fi
	mount -t tmpfs -o mode=755 none /etc/sudoers.d
	hostname localhost # sudo looks it up
	printf '%s\n' 'Defaults !mail_no_user, !syslog, !fqdn' '@includedir /etc/sudoers.d' >/etc/sudoers
	cd /

	step='a broken set of sudoers files stays as it is'
	(umask 227 && echo 'not a rule' >/etc/sudoers.d/bad)
	refused 1 /etc/sudoers.d/bad install_gate
	is "$(ls -A /etc/sudoers.d)" bad
	(umask 227 && echo '# old' >/etc/sudoers.d/zz-opsdeck)
	refused 1 /etc/sudoers.d/bad install_gate
	is "$(cat /etc/sudoers.d/zz-opsdeck)" '# old'
	rm /etc/sudoers.d/bad
	install -m 0644 /dev/null /etc/sudoers.d/by-hand
	install_gate || fail 'the installer'

	step='only the commands of list-root run as root'
	for login in daemon root; do
		said=$(send $login read "$(run_request "$(name_of /usr/bin/id)" "$(name_of whoami)")" 2>/dev/null)
		is "$(echo "$said" | grep -x '[a-z-]*' | xargs)" 'opsdeck-check root'
	done

	step='a login cannot take the other role'
	refused 77 sudo send daemon apply '1 hello'
	refused 77 sudo send bin read '1 hello'

	step='a verify command has no rights, even with a root login'
	for login in bin root; do
		said=$(send $login apply '1 exec 60
id -un; grep NoNewPrivs /proc/self/status')
		is "$(echo "$said" | xargs)" 'opsdeck-host 1 opsdeck-exec NoNewPrivs: 1 exit 0'
	done

	step='it leaves no process behind'
	has "$(send bin apply '1 exec 60
setsid sleep 200 >/dev/null 2>&1 &')" 'exit 0'
	is "$(pgrep -u opsdeck-exec -r S)" ''

	step='a process that was not killed does not pass for a hung check'
	setsid /bin/sleep 200 &
	wait_for is_hung ''
	! is_hung yes || fail 'it does'
	kill $!
}

setup()
{
	start_case
	make_gate_estate

	lib=/usr/local/lib/opsdeck
	sed -i '/web1/s/plain/plain, mighty/' fleet.yml
	echo 'inspect command' >>boundary/web1
	installer=$("$opsdeck" host sudoers web1 --script --worktree)
}

@test "the installed gate gives each login and command only its own rights" {
	if [ ! -x /usr/sbin/visudo ] || ! unshare -mupf --mount-proc setpriv --reuid=65531 true 2>/dev/null; then
		skip 'it needs sudo, root and namespaces'
	fi
	# A running shell cannot enter new namespaces, so another one takes over.
	{ declare -f && declare -p self step patience tmp src lib installer marker && echo try_gate; } >"$tmp/case"
	unshare -mupf --mount-proc --kill-child bash -eu -O inherit_errexit "$tmp/case"
	[ ! -e "$tmp/no-overlay" ] || skip 'it needs overlayfs'
}
