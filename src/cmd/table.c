#include "config.h"

#include "cmd/cmd.h"

/* Every subcommand, in the order of `opsdeck --help`. X(name) stands for the constant cmd_name. */
#define COMMANDS(X)                                                                                \
	X(demo)                                                                                    \
	X(sweep)                                                                                   \
	X(status)                                                                                  \
	X(briefing)                                                                                \
	X(findings)                                                                                \
	X(diff)                                                                                    \
	X(look)                                                                                    \
	X(ask_agent)                                                                               \
	X(metrics)                                                                                 \
	X(export_prometheus)                                                                       \
	X(log)                                                                                     \
	X(check_run)                                                                               \
                                                                                                   \
	X(propose)                                                                                 \
	X(proposals)                                                                               \
	X(review)                                                                                  \
	X(withdraw)                                                                                \
	X(reconcile)                                                                               \
	X(commit)                                                                                  \
	X(policy_explain)                                                                          \
	X(policy_auto)                                                                             \
	X(policy_promote)                                                                          \
	X(policy_stop)                                                                             \
	X(freeze)                                                                                  \
	X(unfreeze)                                                                                \
	X(adopt)                                                                                   \
	X(incoming)                                                                                \
	X(accept)                                                                                  \
                                                                                                   \
	X(ack)                                                                                     \
	X(waive)                                                                                   \
	X(maintenance)                                                                             \
	X(silences)                                                                                \
	X(unsilence)                                                                               \
                                                                                                   \
	X(init)                                                                                    \
	X(enrol)                                                                                   \
	X(trust)                                                                                   \
	X(sudoers)                                                                                 \
	X(check_config)                                                                            \
	X(check_test)                                                                              \
	X(check_new)                                                                               \
	X(check_lint)                                                                              \
	X(check_table)                                                                             \
                                                                                                   \
	X(setup)                                                                                   \
	X(serve)                                                                                   \
	X(mcp)                                                                                     \
	X(info)                                                                                    \
	X(notify_explain)                                                                          \
	X(notify_test)                                                                             \
	X(post)                                                                                    \
	X(audit_list)                                                                              \
	X(audit_verify)                                                                            \
	X(stop)                                                                                    \
                                                                                                   \
	X(worker)                                                                                  \
	X(complete)

#define DECLARE(name) extern const struct cmd_row cmd_##name;
COMMANDS(DECLARE)

#define ADDRESS(name) &cmd_##name,
const struct cmd_row *const cmd_table[] = {COMMANDS(ADDRESS)};

const int cmd_count = sizeof cmd_table / sizeof *cmd_table;
