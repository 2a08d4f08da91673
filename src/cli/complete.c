/*
 * Completion for all shells (data/completion/), from the command table and the store. The arguments
 * are the words of a command line up to the cursor. Prints one candidate a line, with a description
 * after a tab, and exits with 1 if there is none. Completion never starts a server.
 */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "cli/cmd.h"
#include "model/snapshot.h"
#include "store/read.h"

struct completion {
	const char *typed; /* the word at the cursor */
	struct cmd line;   /* the parsed words before the cursor */
	int first;	   /* index of the command's first word: 1 after "help", else 0 */
	size_t count;
};

static void offer_word(struct completion *c, const char *word, const char *help)
{
	if (!str_starts(word, c->typed))
		return;
	printf("%s%s%s\n", word, help ? "\t" : "", help ? help : "");
	c->count++;
}

/* Offer the next word of each command that begins with the words so far. */
static void offer_commands(struct completion *c)
{
	CLEANUP(strs_finish) struct strs seen = {0};

	for (int i = 0; i < cmd_count; i++) {
		const struct cmd_row *row = cmd_table[i];
		const char *rest = cmd_name_rest(&c->line, row);
		CLEANUP_FREE char *word = rest ? xstrndup(rest, strcspn(rest, " ")) : NULL;

		if (!word || row->group == GROUP_HIDDEN || strs_has(&seen, word))
			continue;
		offer_word(c, word, str_eq(word, rest) ? row->help : NULL);
		strs_add(&seen, word);
	}
}

static void offer_options(struct completion *c)
{
	for (size_t i = 0; i < c->line.options.n; i++) {
		const struct cmd_option *o = c->line.options.v[i];
		CLEANUP_FREE char *word = xasprintf("--%s", o->name);

		if (!c->line.values[i])
			offer_word(c, word, o->help);
	}
}

/*
 * Offer values for a placeholder of the usage text, such as HOST. Only validated names are offered,
 * since shells insert them unquoted.
 */
static void offer_values(struct completion *c, const char *type)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	bool is_proposal = c->line.row && c->line.row->group != GROUP_QUIET;
	struct reader *r;
	struct err e;

	for (enum finding_state i = 0; str_eq(type, "STATE") && i < FINDING_SUGGESTION; i++)
		offer_word(c, finding_state_name(i), NULL);
	if (cmd_find_paths(&c->line, &e) || reader_open(&r, c->line.paths.state, &e))
		return;
	if (!reader_update(r, &s, 1, &e)) {
		for (size_t i = 0; strstr(type, "HOST") && i < s->host_count; i++)
			offer_word(c, s->hosts[i].name, NULL);
		for (size_t i = 0; strstr(type, "CHECK") && i < s->check_count; i++)
			offer_word(c, s->checks[i].name, NULL);
		for (size_t i = 0; str_starts(type, "ID") && is_proposal && i < s->proposal_count;
			i++)
			offer_word(c, s->proposals[i].id, proposal_status(&s->proposals[i]));
	}
	reader_close(r);
}

static void offer_argument(struct completion *c)
{
	CLEANUP(strs_finish) struct strs usage = {0};

	/* A command such as `server audit` may have subcommands; offer those too. */
	for (int i = 0; i < cmd_count && !c->line.arg_count; i++) {
		const char *name = cmd_table[i]->name;
		size_t n = strlen(c->line.row->name);

		if (str_starts(name, c->line.row->name) && name[n] == ' ')
			offer_word(c, name + n + 1, cmd_table[i]->help);
	}
	strs_split(&usage, c->line.row->args, ' ');
	for (size_t i = 0; i < usage.n; i++)
		if (i == (size_t)c->line.arg_count || strstr(usage.v[i], "...")) {
			offer_values(c, usage.v[i]);
			break;
		}
}

static bool parse_words(struct completion *c, const struct cmd *given, int n)
{
	CLEANUP_FREE char **argv = xcalloc((size_t)n + 2, sizeof *argv);

	argv[0] = given->self;
	n -= c->first;
	memcpy(argv + 1, given->args + c->first, (size_t)n * sizeof *argv);
	cmd_finish(&c->line);
	return !cmd_parse_unfinished(&c->line, n + 1, argv, NULL);
}

static int run_complete(struct cmd *given, struct err *e)
{
	const int first = given->arg_count > 1 && str_eq(given->args[0], "help");
	const int before = given->arg_count - 1;
	struct completion c = {.typed = given->args[before], .first = first};

	(void)e;
	if (!parse_words(&c, given, before)) {
		/* The word at the cursor may be the value of the preceding option. */
		if (parse_words(&c, given, before + 1))
			for (size_t i = 0; i < c.line.options.n; i++)
				if (c.line.values[i] == c.typed)
					offer_values(&c, c.line.options.v[i]->arg);
	} else if (*c.typed == '-' && (c.line.row || !c.line.arg_count)) {
		offer_options(&c);
	} else if (c.line.row) {
		offer_argument(&c);
	} else {
		offer_commands(&c);
	}
	cmd_finish(&c.line);
	return !c.count;
}

const struct cmd_row cmd_complete = {
	.name = "complete",
	.args = "WORD...",
	.help = "complete a command line for a shell",
	.group = GROUP_HIDDEN,
	.run = run_complete,
};
