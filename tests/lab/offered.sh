# shellcheck shell=bash disable=SC2034
# A Docker host that was only enrolled, and so has the offered boundary. Sourced in place of common.sh.
# shellcheck source=tests/lab/step_types.sh
. "$(dirname -- "$0")/step_types.sh" "$@"
# shellcheck source=tests/lab/registry.sh
. "$lab_dir/registry.sh"

all_hosts=(bastion docker1) host=docker1

# enrol_as_offered: the README's commands, after prepare_hosts.
enrol_as_offered()
{
	lab_up
	install_build
	publish app:1 one
	prepare_hosts
	give_max_his_key
	as max install -m 0600 /dev/stdin .ssh/config <<<"Host ${all_hosts[*]:1}"
	as max opsdeck init ops --from-ssh-config >/dev/null
	refused 0 "the setup" as max sudo opsdeck setup --yes
	until_true 60 "the server" server_answers
	keep_logins
	refused 0 "the enrolment" deck max host enrol "${all_hosts[@]:1}" --yes
}

# commit TYPED STEP...: approve the steps with this text. $view has the review, and $said the outcome.
commit()
{
	propose_steps "${@:2}"
	review "$id"
	said=$(approve_reviewed "$id" "$1" 2>&1) || true
	same "$(proposal_state "$id")" committed "${*:2} ($said)"
}
without_permit()
{
	commit "$host" "$@"
	lacks "$(ops_git log -1 --format=%B main)" '^Permit' "the commit"
}
with_permit() { commit "$host as myself" "$@"; }
