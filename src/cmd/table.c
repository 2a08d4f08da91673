#include "config.h"

#include "cmd/cmd.h"

const struct option_row option_table[OPTION_COUNT] = {
#define X(id, option, value, text) [OPTION_##id] = {.name = option, .arg = value, .help = text},
	OPTIONS(X)
#undef X
};

/* In the order of `opsdeck --help`. */
const struct cmd_row *const cmd_table[] = {
	&cmd_demo,
	&cmd_sweep,
	&cmd_status,
	&cmd_briefing,
	&cmd_findings,
	&cmd_diff,
	&cmd_look,
	&cmd_ask_agent,
	&cmd_metrics,
	&cmd_export_prometheus,
	&cmd_log,
	&cmd_check_run,

	&cmd_propose,
	&cmd_proposals,
	&cmd_review,
	&cmd_withdraw,
	&cmd_reconcile,
	&cmd_commit,
	&cmd_policy_explain,
	&cmd_policy_auto,
	&cmd_policy_promote,
	&cmd_policy_stop,
	&cmd_freeze,
	&cmd_unfreeze,
	&cmd_adopt,
	&cmd_incoming,
	&cmd_accept,

	&cmd_ack,
	&cmd_waive,
	&cmd_maintenance,
	&cmd_silences,
	&cmd_unsilence,

	&cmd_init,
	&cmd_enrol,
	&cmd_trust,
	&cmd_sudoers,
	&cmd_check_config,
	&cmd_check_test,
	&cmd_check_new,
	&cmd_check_lint,
	&cmd_check_table,

	&cmd_setup,
	&cmd_serve,
	&cmd_mcp,
	&cmd_info,
	&cmd_notify_explain,
	&cmd_notify_test,
	&cmd_post,
	&cmd_audit_list,
	&cmd_audit_verify,
	&cmd_stop,

	&cmd_worker,
	&cmd_complete,
};

const int cmd_count = sizeof cmd_table / sizeof *cmd_table;
