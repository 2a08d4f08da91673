#!/bin/sh
# embed: verbatim
# opsdeck-host, the runner: makes opsdeck's changes on this host, and undoes them if they fail.
# `opsdeck host enrol` installs it. Nothing runs between two changes. See opsdeck-runner(7).
#
#   opsdeck-host look                      say what some steps would change, list the watched files,
#                                          or answer an agent
#   opsdeck-host apply                     start, follow, keep or undo a job, or run a script
#                                          without rights
#   opsdeck-host stream                    send or receive the data of a job that moves a project
#   opsdeck-host permit HASH SECONDS HOST  let the job with this SHA-256 leave the boundary, once
#   opsdeck-host boot                      after a boot, start the timers of unconfirmed jobs again
#   opsdeck-host obeys PATH...             fail, and say why, if an ordinary account can change a path
#   opsdeck-host foresee STEP              say what would hold an update back
#   opsdeck-host checkouts DIRECTORY...    print the git checkouts that have these directories
#
# The gate runs the first three for the server's keys. They read a request from standard input, and
# trust nothing in it. The runner starts itself as `work`, `timer`, `phase`, `view`, `list` and
# `inspect`, which no key can do. With -C DIRECTORY, it keeps all its files there.
# The installed file has is_trusted.sh, no_links.sh, this file, drop_root.sh, and then the others in
# this directory.
#
# Lists of words are split at blanks on purpose, and boundary lines are patterns. A limit is tested
# as `! [ VALUE -lt LIMIT ]` if a program supplies the value, so that a missing value exceeds it.
#
# The step scripts, watch.sh, inspect.sh and exec.sh are read at run time and call functions of this
# file; the step scripts do so under `set -e`. A function in parentheses runs in a subshell, so all
# its variables are local. Apart from constants and the results that a function's comment names,
# these are shared:
#
#   lib var self own_dir           where the runner's files are; $own_dir is empty without -C
#   id job steps rollbacks         the job: its name, its directory, and the numbers of its steps
#   hash new                       a job that is arriving: its SHA-256 and its temporary directory
#   n dir words seconds            the step: its number, directory, words and time limit
#   kinds state earlier            its script directory, its state before the job, earlier step types
#   new_directories                those that earlier steps make, and that must not exist yet
#   phase kind verb object p_NAME  the running phase and the parts of the step, for its script
#   types phases interruptible patience    set by the step script
#   written host_key has_userspec  looked up once by watch
#   kernel_mounts path_rules       looked up once by is_kernel and read_path_rules
#   view viewer on_file admin_groups       set by open_view
#   stopping by_timer              the worker has received TERM, or was started by the timer
# shellcheck disable=SC2046,SC2086,SC2254,SC2154,SC2034,SC2317,SC1090,SC1091,SC3043,SC3045,SC2016
set -fu
# The caller chooses neither the programs nor the meaning of a range in a pattern.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin
LC_ALL=C
export PATH LC_ALL
umask 077
cd / || exit

version=1
request_max_bytes=4000000
jobs_max_kib=262144
copies_max_kib=65536
reserve_kib=4096
permit_max_days=16
permit_max_seconds=$((permit_max_days * 86400))
clock_skew_seconds=300
undo_minutes=1440
data_days=30
history_days=365
clock_step_seconds=$((7 * 86400))
copy_days=14
snapshot_days=7
boot_seconds=120
timers_max=32
inspect_seconds=40
watch_seconds=120
grace_seconds=10
newline='
'
tab='	'

lib=/usr/local/lib/opsdeck
var=/var/lib/opsdeck-host
own_dir='' host_key='' has_userspec='' kernel_mounts='' path_rules=''
if [ "${1-}" = -C ]; then
	own_dir=$2
	lib=$own_dir
	var=$own_dir/var
	shift 2
fi
self=$lib/opsdeck-host
data_dir=${var%/*}/opsdeck-data
data_index=$data_dir/index
snapshot_index=$own_dir/etc/pve/priv/opsdeck-snapshots
