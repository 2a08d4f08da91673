#!/bin/sh
# Finds the services that may have loaded a package's modules for Python, Perl, Ruby or Java. Only Java keeps such files open.
# To learn what another interpreter has loaded, root would have to follow the process's own settings and code. So each
# service that runs the interpreter counts, unless its package rules the module out.

old_modules=/run/opsdeck-old-modules # "UNIT INVOCATION ID" for the check restarts

# running_with PATTERN: print the directories in /proc of the processes that have mapped such a file.
running_with() {
	(set +f && grep -lsE " /usr/($1)( [(]deleted[)])?\$" /proc/[0-9]*/maps) | sed 's,/maps$,,'
}

# Print the services of the processes on standard input. A container has modules of its own, and some services only run the
# jobs of others.
own_process_services() {
	sed 's,$,/status,' | xargs -r grep -sLE '^NSpid:\s+[0-9]+\s' | sed 's/status$/cgroup/' | services_of |
		grep -Ev '^(cron|anacron|atd|ssh|docker|containerd|unattended-upgrades)[.@]|getty' || true
}

# Copy the processes from standard input that a service has started as programs of their own, as supervisor does.
# The flag 64 marks a mere fork.
started_by_services() {
	sed 's,$,/stat,' | xargs -r grep -sH '' |
		awk '{ process = $0; sub(/\/stat:.*/, "", process); sub(/.*\) /, "") } $2 != 1 && int($7 / 64) % 2 == 0 { print process }'
}

# may_load UNIT PACKAGE...: false only for a unit that is as its package made it, if that needs and suggests none of these.
may_load() {
	local unit="$1" owner
	shift
	is_packaged "$unit" || return 0
	owner=$(dpkg-query -S "*/systemd/system/$(echo "$unit" | sed 's/@.*/@.service/')" 2>/dev/null | sed 's/[:,].*//; 1q')
	[ -n "$owner" ] || return 0
	apt-cache depends --recurse --installed --no-conflicts --no-breaks --no-replaces --no-enhances "$owner" |
		grep -xF "$(printf '%s\n' "$@")" >/dev/null
}

# interpreter_services SUFFIX PROGRAM LIBRARY PACKAGE...: the program and the library are patterns for files in /usr. A process that has
# only the library, such as Apache, uWSGI or a copy of Python in a virtualenv, runs any code.
interpreter_services() {
	local suffix="$1" program="$2" library="$3" packages unit direct
	shift 3
	packages=$(file_lists "$@" | xargs -r grep -lP "^/usr/(lib/|share/(?!(apport|doc|gcc|gdb|vim)/)).*[.]$suffix\$" |
		sed 's|.*/||; s/[.]list$//; s/:.*//')
	[ -n "$packages" ] || return 0
	direct=$(running_with "$program")
	{
		running_with "$library" | grep -vxF "$direct" || true
		echo "$direct" | grep . | started_by_services
	} | own_process_services
	for unit in $(echo "$direct" | grep . | own_process_services); do
		# shellcheck disable=SC2086 # a list of words
		if may_load "$unit" $packages; then
			echo "$unit"
		fi
	done
}

# With a line break in the name of its file, an account could speak for another process.
java_services() {
	local jars
	jars=$(files_of "$@" | grep '[.]jar$') || return 0
	(set +f && find /proc/[0-9]*/fd -lname '*.jar*' ! -lname '*[[:cntrl:]]*' -printf '%h %l\n' 2>/dev/null) |
		grep -F "$jars" | sed 's,/fd .*,,' | own_process_services
}

# module_services PACKAGE...
module_services() {
	files_of "$@" | grep -E '[.](py|pm|rb|jar)$' >/dev/null || return 0
	{
		interpreter_services py 'bin/python3[.0-9]*' 'lib/.*/libpython3[^/]*|lib/python3.*[.]so' "$@"
		interpreter_services pm 'bin/perl[.0-9]*' 'lib/.*/libperl[.]so[^/]*' "$@"
		interpreter_services rb 'bin/ruby[.0-9]*' 'lib/.*/libruby[^/]*' "$@"
		java_services "$@"
	} | sort -u
}

# Leave word of the services in $dir/modules that are still the same process.
report_old_modules() {
	local unit run
	while read -r unit run; do
		if grep -qxF "$unit" "$dir/modules" && [ "$(invocation "$unit")" = "$run" ] && ! grep -qsxF "$unit" "$dir/restarted"; then
			echo "$unit $run $(update_id)" >>$old_modules
		fi
	done <"$dir/units"
}

forget_old_modules() {
	[ ! -e $old_modules ] || sed -i "/ $(update_id)\$/d" $old_modules
}
