/*
 * The command line. This directory decides which subcommands there are (command_table.c), how
 * arguments are parsed, what --help and completion offer, and the exit status. The subcommands are
 * in the directories below, by topic, and build on common/. Read common/common.h next.
 */
#ifndef OPSDECK_CLI_CMD_H
#define OPSDECK_CLI_CMD_H

#include "base/err.h"
#include "cli/common/common.h"

extern const struct cmd_row *const cmd_table[];
extern const int cmd_count;
extern const char *const cmd_group_title[GROUP_HIDDEN];

int cmd_main(int argc, char **argv, const struct cmd_ui *ui);

/* Split argv into subcommand, options and arguments. A group name alone, such as "host", stays in
 * out->args. `out` borrows from argv; finish it even after a failure (ERR_INPUT). */
int cmd_parse(struct cmd *out, int argc, char **argv, struct err *e) WARN_UNUSED;
/* Like cmd_parse, but validate only the options. Words that name no command stay in `args`. */
int cmd_parse_unfinished(struct cmd *out, int argc, char **argv, struct err *e) WARN_UNUSED;
/* If c->args are the first words of a command's name, return the remaining words; else NULL. */
const char *cmd_name_rest(const struct cmd *c, const struct cmd_row *row);
/* Append the options of the cockpit and of all commands, each once. */
void cmd_all_options(struct option_list *out);
/* Print the help for the parsed command, or else for the named group, or else for all commands. */
void help_print(const struct cmd *c);
void cmd_finish(struct cmd *c);

#endif
