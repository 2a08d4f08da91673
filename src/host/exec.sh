#!/bin/sh
# shellcheck disable=SC2154,SC3043,SC2034 # the runner sets variables; dash and BusyBox ash have local
# embed: verbatim
# Defines the runner's requests that run a script which the apply key has sent: the command of a
# question or a verification, or those of checks that are not listed yet. It follows inspect.sh.
#
# The script runs as opsdeck-exec, an account that has no other use. Only one script runs at a
# time, and none of its processes remains, so it cannot alter the output of the next script.
exec_account=opsdeck-exec
exec_max_seconds=3600

# Kill all processes of opsdeck-exec. Only a process of that account can signal them all atomically,
# however fast they fork. The killing process keeps root's group, so they cannot trace it. They can
# kill it, but then it prints nothing, and we try again.
end_exec_processes() {
	for _ in 1 2 3 4 5; do
		if [ "$(drop_root signal $exec_account:- timeout -s KILL 2 -- \
			/bin/sh -c 'kill -KILL -1; echo ended')" = ended ]; then
			return 0
		fi
		# shellcheck disable=SC2046 # one word for each process
		kill -KILL $(set +f && grep -ls "^Uid:.$(id -u $exec_account)[^0-9]" /proc/[0-9]*/status | tr -cd '0-9\n')
	done 2>/dev/null
	return 1
}

# Read the script into $script, and wait until the account is free.
prepare_exec() {
	topic='command'
	has_topic || lacks_line
	script=$(cat)
	if [ -n "$own_dir" ]; then
		return
	fi
	if ! { has_setpriv && prlimit --version && flock --version; } >/dev/null 2>&1; then
		refuse 'this host lacks the setpriv, prlimit or flock of util-linux'
	fi
	exec 9>"$var/exec.lock"
	flock -w 30 9 || refuse 'another command is still running: try again later'
	end_exec_processes || refuse "cannot end the processes of $exec_account: end them as root"
}

# exec_script SECONDS: the status is that of the script, or 137 if the time is up.
exec_script() {
	local status
	# timeout keeps our rights, so the script cannot stop it.
	set -- env -i PATH="$PATH" LC_ALL=C TZ=UTC timeout -s KILL "$1"
	if [ -n "$own_dir" ]; then
		set -- "$@" env HOME="${HOME:-/}"
	else
		# The script has no groups, no terminal, and no way to gain rights.
		set -- drop_root sealed $exec_account:$exec_account "$@" prlimit --nproc=256 --fsize=67108864 \
			-- env HOME=/nonexistent setsid -w
	fi
	# Descriptor 8 keeps the script's errors apart from the shell's report of a killed process.
	# shellcheck disable=SC2016
	{ printf %s "$script" | ("$@" /bin/sh -c 'eval "$(cat)" </dev/null' 2>&8 8>&- 9>&-); } 8>&2 2>/dev/null
	status=$?
	if [ -z "$own_dir" ]; then
		end_exec_processes
	fi
	return $status
}

# serve_exec SECONDS: pass on both streams, and end the output with the line "exit STATUS".
serve_exec() {
	if ! is_number "$1" || [ "$1" = 0 ] || [ "$1" -gt $exec_max_seconds ]; then
		refuse 'invalid time limit'
	fi
	prepare_exec
	exec_script "$1"
	printf '\nexit %s\n' $?
}

# Run the command of an agent's question, and print its output in the format of `inspect`.
serve_ask() {
	local status
	echo "boundary $(sum <"$lib/boundary")"
	prepare_exec
	if [ -n "$own_dir" ]; then
		refuse "this server has no unprivileged account: see \`opsdeck setup\`"
	fi
	{
		exec_script "$answer_seconds" 2>&1
		status=$?
		if [ $status = 137 ]; then
			echo "(it was killed: the limit is $answer_seconds seconds)"
		fi
		if [ $status != 0 ]; then
			echo "(exit status $status)"
		fi
	} | answer
}
