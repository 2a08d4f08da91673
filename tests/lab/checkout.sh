# shellcheck shell=bash disable=SC2034
# docker1 with the projects of images/checkout.sh, enrolled with the offered defaults. Sourced in place of common.sh.
# shellcheck source=tests/lab/offered.sh
. "$(dirname -- "$0")/offered.sh" "$@"

top=/home/max/stacks
own_work='M  NOTES, M README,?? draft'

on_docker() { on docker1 bash -ec "umask 022; $(cat "$lab_dir"/images/{functions,checkout}.sh); $1"; }
is_idle() { ! grep -Eq 'queued|running' <<<"$(deck max proposal list)"; }

prepare_hosts()
{
	lend_curl docker1
	on_docker start_all
}

set_param() { approve "$(propose "{param: $1, value: $2, host: docker1}")" repo >/dev/null; }

approve_updates() # COUNT
{
	view=$(deck max proposal review updates </dev/null)
	say "$view"
	deck max proposal approve updates --review-hash "$(field review-hash <<<"$view")" -m 'The weekly updates.' \
		--confirm "$1 changes as myself" </dev/null 2>&1 || true
	until_true 900 "the end of the changes" is_idle
}

is_left_alone()
{
	same "$(on_docker uncommitted)" "$own_work" "the uncommitted work"
	same "$(on docker1 cat /tmp/ran)" '' "the hooks and filters that have run"
	same "$(on docker1 find $top ! -user max ! -path '*/data*' ! -name .opsdeck-data)" '' "the files that are not max's"
	no_drift "$1"
}
