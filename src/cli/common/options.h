/*
 * What an option is, and the options that several commands share. An option that only one command
 * takes is declared in that command's file. Parser, --help, completion and the man page all read
 * these declarations.
 */
#ifndef OPSDECK_CLI_COMMON_OPTIONS_H
#define OPSDECK_CLI_COMMON_OPTIONS_H

#include <stddef.h>

/* Options are compared by pointer, so two commands may have different options of the same name. */
struct cmd_option {
	const char *name; /* the long name, without "--" */
	char letter;	  /* letter of the short option, or 0 */
	const char *arg;  /* the value's name in --help; "[NAME]" if optional; NULL for a flag */
	const char *help;
};

/* A constant list that ends with NULL: OPTIONS(&opt_json, &opt_limit). */
#define OPTIONS(...) ((const struct cmd_option *const[]){__VA_ARGS__, NULL})

/* Options of the cockpit and of commands with needs_paths. Other commands get only opt_help. */
extern const struct cmd_option *const common_options[];
extern const struct cmd_option opt_repo, opt_state, opt_socket, opt_config, opt_read_only,
	opt_verbose, opt_help;
/* Additional options of the cockpit. */
extern const struct cmd_option *const cockpit_options[];
extern const struct cmd_option opt_version, opt_theme, opt_sites, opt_open, opt_script, opt_size,
	opt_now;
/* Options that several commands share. Each command lists the options that it accepts. */
extern const struct cmd_option opt_json, opt_limit, opt_yes, opt_unfold, opt_review_hash,
	opt_reason, opt_agent, opt_worktree, opt_from_ssh_config;

/* A list of options; initialize with {0}. It owns the array, but not the options. */
struct option_list {
	const struct cmd_option **v;
	size_t n, cap;
};

/* Add options to the list, skipping duplicates. `options` ends with NULL, or is NULL. */
void option_list_add(struct option_list *list, const struct cmd_option *const *options);
void option_list_finish(struct option_list *list);

#endif
