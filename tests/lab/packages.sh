# shellcheck shell=bash disable=SC2034
# What the tests of kept packages share: one host, $host, whose only archive the test builds. Sourced in place of common.sh.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/debs.sh
. "$lab_dir/debs.sh"

kept=/var/lib/opsdeck-host/packages runner=/usr/local/lib/opsdeck/opsdeck-host
watch= # a file to watch

host_keys() { [ "$1" = bastion ] || echo "tags: [linux], deadline: 2m${watch:+, watch: [$watch]}"; }
there() { on "$host" sh -ec "$1" </dev/null; }
# Do what a sweep starts in the background every six hours.
keep_now() { there "kinds=/usr/local/lib/opsdeck/steps dir=/nonexistent state= earlier= $runner phase fetch package upgrade all"; }
run_of() { on "$host" systemctl show --value -p InvocationID "$1"; } # UNIT
