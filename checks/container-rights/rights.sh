#!/bin/sh
# Prints "PID ID CAPABILITIES [sysfs] [socket]" for the first process of each container: the first
# 12 digits of the id in its cgroup or "-", its bounding set, whether it can write to /sys, and
# whether it has the socket of a container engine, or its directory. Every account can read this; see
# proc(5).
#
# awk must not open the files of other processes: mawk gives up if one ends while its file is open.

cd /proc || exit
run=$(awk '$5 == "/run" { device = $3 } END { print device }' self/mountinfo)
# An account can name the cgroups below its user@UID.service, so that match swallows any id there.
firsts=$(printf '%s\n' [0-9]*/cgroup [0-9]*/status |
	xargs grep -sHoE '/user@[1-9].*|(conmon-)?[0-9a-f]{64}|^(Name|NSpid|CapBnd):.*' | awk '
{ pid = $1 + 0 }
/^[0-9]+\/cgroup:[0-9a-f]+$/ && !(pid in id) { id[pid] = substr($0, length($0) - 63, 12) }
/^[0-9]+\/status:Name:\t(runc|crun)/ { is_runtime[pid] = 1 }
/^[0-9]+\/status:NSpid:/ { is_init[pid] = NF > 2 && $NF == 1 }
/^[0-9]+\/status:CapBnd:/ { if (!is_runtime[pid]) capabilities[pid] = $2 }
END {
	# A container may lack either a cgroup or a PID namespace of its own. Later processes do not
	# count: the runtime starts each health check with all capabilities, and then drops them.
	for (pid in capabilities)
		if (is_init[pid])
			has_init[id[pid]] = 1
		else if (id[pid] != "" && (!(id[pid] in lowest) || pid + 0 < lowest[id[pid]]))
			lowest[id[pid]] = pid + 0
	for (pid in capabilities)
		if (is_init[pid] || (id[pid] != "" && !has_init[id[pid]] && lowest[id[pid]] == pid + 0))
			print pid, (id[pid] == "" ? "-" : id[pid]), capabilities[pid]
}')

# One grep reads the mounts of all, as "PID/mountinfo:ID PARENT DEVICE DIR MOUNT-POINT OPTIONS".
{
	printf '%s\n' "$firsts"
	printf %s "$firsts" | sed 's| .*|/mountinfo|' | xargs -r grep -asHoE '^([^ ]+ ){6}'
} | awk -v run="$run" '
{ pid = $1 + 0 }
$1 !~ /:/ { rights[pid] = $0; next }
{ is_alive[pid] = 1 }
$5 == "/sys" && $6 ~ /^rw/ { sysfs[pid] = " sysfs" }
# A mount of / brings that of /run with it.
$4 ~ /\/(docker|podman|containerd)[.]sock$/ || ($3 "" == run && $4 ~ /^\/(podman|containerd)?$/) { socket[pid] = " socket" }
END { for (pid in is_alive) print rights[pid] sysfs[pid] socket[pid] }' | sort -n
