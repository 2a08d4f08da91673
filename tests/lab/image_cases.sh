# shellcheck shell=bash disable=SC2034
# Runs the cases in images/ on docker1: untidy Compose projects whose image has an update. Sourced in place of common.sh.
#
# A case has `files`, the scripts `then` and `later`, which run before and after the first look at the registry, and a
# `test`. With `held`, that pattern must say why nothing is proposed. Otherwise the proposal for its `project` is approved.
# Its review must match `review`, it must end in the state `ends` (committed), and the approver is told what `says` matches.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1) checks=(files image-updates) host=docker1
host_keys() { [ "$1" != docker1 ] || echo 'tags: [compose], watch: [/etc/hostname], params: {image_wait_days: 0}'; }
boundary_of() { printf 'may %s\n' 'compose * /srv/* project=* from=* to=* in=* backup=* data=* mounts=* stays=*' 'container * * stays=*' 'file * /srv/*'; }

# on_docker SCRIPT: with the functions of the cases.
on_docker() { on docker1 bash -ec "umask 022; $(cat "$lab_dir/images/functions.sh"); $1"; }

prepare_hosts()
{
	lend_curl docker1
	on bastion cat /usr/sbin/nginx | on docker1 install /dev/stdin /opt/nginx
	# OPSDECK_LAB_COMPOSE may name another release of Compose.
	[ -z "${OPSDECK_LAB_COMPOSE-}" ] || on docker1 install /dev/stdin /usr/libexec/docker/cli-plugins/docker-compose <"$OPSDECK_LAB_COMPOSE"
	on_docker 'publish app:1.0.0 fine; publish nginx:1.22.1 fine'
}

# read_case NAME: print its keys as assignments to case_KEY, with its files as a script.
read_case()
{
	/usr/bin/python3 - "$lab_dir/${cases:-images}/$1.yml" <<-'END'
		import shlex, sys, yaml
		case = {"held": "", "review": "", "says": "", "ends": "committed", **yaml.safe_load(open(sys.argv[1]))}
		case["files"] = "\n".join(f"printf %s {shlex.quote(text)} | install -Dm {755 if text[:2] == '#!' else 644} /dev/stdin {path}"
			for path, text in case["files"].items())
		for key, value in case.items(): print(f"case_{key}={shlex.quote(value)}")
	END
}
matches() { grep -Pzq -- "$2" <<<"$1" || fail "$3: no /$2/ in: $1"; } # TEXT PATTERN WHAT

# shellcheck disable=SC2154 # read_case sets them
start_case() # NAME
{
	eval "$(read_case "$1")"
	say "$1: $case_about"
	on_docker "remove_containers; $case_files; $case_then" >/dev/null
	on_docker "$case_later" >/dev/null
	find_image_updates
}

# shellcheck disable=SC2154
run_case() # NAME
{
	start_case "$1"
	if [ -n "$case_held" ]; then
		matches "$(deck max get updates --csv)" "held back: .*$case_held" "why $1 is held back"
		lacks "$(deck max proposal list)" "Update $case_project" "the proposals of $1"
	else
		id=$(image_proposal "$case_project:") || fail "$(deck max get updates --csv)"
		review "$id"
		matches "$view" "$case_review" "the review of $1"
		said=$(approve_reviewed "$id" docker1 2>&1) || true
		same "$(proposal_state "$id")" "$case_ends" "the end of $1 ($said)"
		matches "$said" "$case_says" "the outcome of $1"
		lacks "$said" 'write error|Broken pipe' "the output of $1"
	fi
	on_docker "$case_test" >/dev/null || fail "the test of $1 (${said-})"
}
