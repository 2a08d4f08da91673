#include "config.h"

#include "cli/cmd.h"

/* Every subcommand, in the order of `opsdeck --help`; subcommands of the same group are adjacent.
 * X(name) stands for the constant cmd_name. */
#define COMMANDS(X)                                                                                \
	X(demo)                                                                                    \
	X(init)                                                                                    \
	X(setup)                                                                                   \
	X(doctor)                                                                                  \
                                                                                                   \
	X(status)                                                                                  \
	X(get)                                                                                     \
	X(diff)                                                                                    \
	X(logs)                                                                                    \
	X(history)                                                                                 \
	X(metrics)                                                                                 \
	X(briefing)                                                                                \
	X(sweep)                                                                                   \
                                                                                                   \
	X(proposal_list)                                                                           \
	X(proposal_show)                                                                           \
	X(proposal_new)                                                                            \
	X(proposal_review)                                                                         \
	X(proposal_approve)                                                                        \
	X(proposal_reject)                                                                         \
	X(proposal_cancel)                                                                         \
	X(proposal_withdraw)                                                                       \
	X(proposal_revert)                                                                         \
	X(proposal_output)                                                                         \
	X(proposal_retry)                                                                          \
	X(drift_restore)                                                                           \
	X(drift_adopt)                                                                             \
	X(freeze)                                                                                  \
                                                                                                   \
	X(except)                                                                                  \
	X(silence)                                                                                 \
	X(silence_list)                                                                            \
	X(silence_end)                                                                             \
                                                                                                   \
	X(host_enrol)                                                                              \
	X(host_rename)                                                                             \
	X(host_remove)                                                                             \
	X(host_sudoers)                                                                            \
	X(host_rights)                                                                             \
	X(repo_edit)                                                                               \
	X(repo_validate)                                                                           \
	X(repo_upgrade)                                                                            \
	X(check_list)                                                                              \
	X(check_run)                                                                               \
	X(check_show)                                                                              \
	X(check_new)                                                                               \
	X(check_test)                                                                              \
	X(check_lint)                                                                              \
	X(check_table)                                                                             \
	X(server_run)                                                                              \
	X(server_stop)                                                                             \
	X(server_info)                                                                             \
	X(server_backup)                                                                           \
	X(server_restore)                                                                          \
	X(server_audit)                                                                            \
	X(server_audit_verify)                                                                     \
	X(server_notify_explain)                                                                   \
	X(policy_explain)                                                                          \
	X(policy_auto_list)                                                                        \
	X(policy_auto_add)                                                                         \
	X(policy_auto_stop)                                                                        \
	X(agent_mcp)                                                                               \
	X(agent_ask)                                                                               \
	X(site_add)                                                                                \
	X(site_join)                                                                               \
	X(site_leave)                                                                              \
	X(site_remove)                                                                             \
	X(site_run)                                                                                \
	X(help)                                                                                    \
                                                                                                   \
	X(post)                                                                                    \
	X(worker)                                                                                  \
	X(complete)

#define DECLARE(name) extern const struct cmd_row cmd_##name;
COMMANDS(DECLARE)

#define ADDRESS(name) &cmd_##name,
const struct cmd_row *const cmd_table[] = {COMMANDS(ADDRESS)};

const int cmd_count = sizeof cmd_table / sizeof *cmd_table;
