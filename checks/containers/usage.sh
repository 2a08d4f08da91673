#!/bin/sh
# Prints "uptime SECONDS", then "ID CPU MEMORY" for each container that has a cgroup (version 2): the
# first 12 digits of its id, the microseconds of CPU that it has used, and its bytes of memory or "-".
# As in `docker stats`, which takes seconds, files that are cached but not in use do not count.
# "kills COUNT" and "kills-ID COUNT" say how many processes the kernel has killed for lack of memory, on
# the whole host and in a container since its start.

cd /sys/fs/cgroup || exit
if [ -d memory ]; then
	cd memory || exit # version 1
fi
exec awk '
function figure(file, key,    line, word, found) {
	while (found == "" && (getline line <file) > 0)
		if (split(line, word) && (key == "" || word[1] == key))
			found = word[key == "" ? 1 : 2]
	close(file)
	return found
}
BEGIN {
	print "uptime", figure("/proc/uptime", "")
	kills = figure("memory.events", "oom_kill")
	if (kills == "")
		kills = figure("/proc/vmstat", "oom_kill")
	print "kills", kills + 0
	for (i = 1; i < ARGC; i++) {
		id = dir = ARGV[i]
		sub(/.*[-\/]/, "", id)
		if (id !~ /^[0-9a-f]+(\.scope)?$/ || dir ~ /conmon-/)
			continue
		if (kills + 0 > 0)
			print "kills-" substr(id, 1, 12),
				figure(dir "/memory.events", "oom_kill") + figure(dir "/memory.oom_control", "oom_kill")
		cpu = figure(dir "/cpu.stat", "usage_usec")
		memory = figure(dir "/memory.current", "")
		idle = figure(dir "/memory.stat", "inactive_file") + 0
		if (memory != "")
			memory = sprintf("%.0f", idle < memory + 0 ? memory - idle : memory)
		if (cpu != "")
			print substr(id, 1, 12), cpu, (memory == "" ? "-" : memory)
	}
}' system.slice/docker-*.scope docker/*[0-9a-f] machine.slice/libpod-*.scope \
	machine.slice/*/libpod-*.scope system.slice/*/libpod-payload-* libpod_parent/libpod-*
