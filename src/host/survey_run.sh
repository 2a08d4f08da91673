# shellcheck shell=sh disable=SC2154 # detect_software.c sets $functions
# Runs the scripts with which checks detect software. No script can use up the time of the others, or
# that of the enrolment's login.
end=$(($(date +%s) + 80))

# find_paths PATH...: report those that exist.
# shellcheck disable=SC3043 # dash and BusyBox ash have local
find_paths() {
	local path unmerged
	for path; do
		# A system without a merged /usr has some programs in /bin and /sbin.
		case $path in
		/usr/bin/* | /usr/sbin/*) unmerged=${path#/usr} ;;
		*) unmerged=$path ;;
		esac
		if [ -e "$path" ] || [ -e "$unmerged" ]; then
			printf 'opsdeck:path %s\n' "$path"
		fi
	done
}

# find_units UNIT...: report each one that systemd knows. It is off if it is neither enabled nor running.
find_units() {
	systemctl show -p Id,LoadState,ActiveState,UnitFileState -- "$@" 2>/dev/null | awk -v RS= '
		!/LoadState=not-found/ && match($0, /Id=[^\n]+/) {
			is_off = /UnitFileState=(disabled|masked)/ && /ActiveState=(inactive|failed)/
			print "opsdeck:unit " (is_off ? "off " : "on ") substr($0, RSTART + 3, RLENGTH - 3)
		}'
}

# Report the address from which this login comes.
tell_origin() {
	if [ -n "${SSH_CONNECTION-}" ]; then
		printf 'opsdeck:origin %s\n' "${SSH_CONNECTION%% *}"
	fi
}

# run CHECK SCRIPT
run() {
	echo "opsdeck:check $1"
	if [ "$(date +%s)" -lt "$end" ]; then
		timeout 30 sh -c "$functions$2" 2>/dev/null
		case $? in
		124 | 143) ;; # ended by the timeout of coreutils, or of BusyBox
		*) return 0 ;;
		esac
	fi
	echo 'opsdeck:note the search took too long, and is incomplete'
}
