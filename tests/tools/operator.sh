# shellcheck shell=sh disable=SC2120 # many arguments are optional
# The steps of an operator's work, for the program tests and the lab: sweep, adopt, accept, propose, review, approve.
# Whoever reads this file defines two functions:
#   fail MESSAGE           end the test
#   run_opsdeck ARG...     run the program, as the user $who if that is set
# Each step prints what opsdeck prints and returns its exit status, unless its comment says otherwise.

# as_user USER STEP [ARG...]: do a step as another user.
as_user()
{
	who=$1 who_status=0
	shift
	"$@" || who_status=$?
	who=
	return $who_status
}

# field NAME: the value in the last line of standard input that starts with NAME.
field() { sed -n "s/^$1 *//p" | tail -n 1; }
# json_field NAME: the first string of that name in the JSON on standard input.
json_field() { sed -n "s/^ *\"$1\": \"\(.*\)\",*\$/\1/p" | sed -n 1p; }

# sweep: run the checks, silently. A failure ends the test.
sweep() { run_opsdeck sweep >/dev/null || fail sweep; }

# adopt [ARG...]: make what the last sweep found the reference. The text of the preview is in $view.
adopt()
{
	view=$(run_opsdeck drift adopt "$@" </dev/null) || return
	run_opsdeck drift adopt --review-hash "$(printf '%s\n' "$view" | field review-hash)" -m "it is right" </dev/null
}

# accept: accept all incoming commits.
accept()
(
	incoming=$(run_opsdeck proposal review commits --json </dev/null) || exit
	run_opsdeck proposal approve commits --review-hash "$(printf '%s\n' "$incoming" | json_field review_hash)" </dev/null
)

# commit_and_accept [MESSAGE]: commit all edits in the current directory and accept them, silently.
commit_and_accept() { git add -A && git commit -qm "${1:-edit}" && accept >/dev/null; }

# propose [YAML [OPTION...]]: submit YAML, or else standard input. On success, print only the proposal's id.
propose()
(
	yaml=${1-$(cat)}
	[ $# = 0 ] || shift
	status=0
	answer=$(printf '%s\n' "$yaml" | run_opsdeck proposal new - "$@") || status=$?
	[ $status != 0 ] || answer=${answer%% *}
	printf '%s\n' "$answer"
	exit $status
)

# propose_file HOST PATH CONTENT [YAML]: propose a file that we own. YAML adds steps or keys.
propose_file()
{
	propose "title: put ${2##*/}
reason: the test wants it
steps:
  - {file: $2, host: $1, content: \"$3\", owner: $(id -un), group: $(id -gn), mode: \"0644\"}
${4:-}"
}

# proposal_state ID: the name for programs, such as "proposed" or "committed".
proposal_state() { run_opsdeck proposal show "$1" --json </dev/null | json_field state; }

# review ID: put the text of the review in $view, and its hashes in $plan and $shown. A failure ends the test.
review()
{
	view=$(run_opsdeck proposal review "$1" </dev/null) || fail "review $1"
	plan=$(printf '%s\n' "$view" | field plan)
	shown=$(printf '%s\n' "$view" | field review-hash)
}

# approve_reviewed ID [TYPED [REASON]]: approve with the hashes of the last review, even if they are stale.
approve_reviewed()
{
	run_opsdeck proposal approve "$1" --review-hash "$shown" ${2:+--confirm "$2"} \
		-m "${3:-because}" </dev/null
}

# approve ID [TYPED [REASON]]: review it, then approve it.
approve() { review "$1" && approve_reviewed "$@"; }
