#include "config.h"

#include "cli/setup/run.h"

#include <string.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "cli/console/console.h"
#include "cli/console/out.h"

static void format_steps(struct buf *out, const struct setup_steps *steps)
{
	for (size_t i = 0; i < steps->n; i++) {
		const struct setup_step *step = &steps->v[i];
		CLEANUP(strs_finish) struct strs input = {0};

		if (step->title)
			buf_addf(out, "%s%s\n", i ? "\n" : "", step->title);
		buf_adds(out, "  ");
		shell_quote_argv(out, &step->argv);
		buf_addc(out, '\n');
		strs_split(&input, step->input && !step->secret ? step->input : "", '\n');
		for (size_t k = 0; k < input.n; k++)
			if (k + 1 < input.n || *input.v[k])
				buf_addf(out, "      %s\n", input.v[k]);
	}
}

static int run_step(const struct setup_step *step, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(child_result_finish) struct child_result r = {0};
	const char *input = step->input ? step->input : "";
	CLEANUP_FREE char *command = strs_join(&step->argv, " ");
	const char *output;

	strs_add(&argv, "/usr/bin/env"); /* env searches PATH for the program */
	strs_copy(&argv, &step->argv);
	if (child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .dir = "/",
			    .input = input,
			    .input_len = strlen(input)},
		    e))
		return -1;
	if (!r.exit_status)
		return 0;
	output = buf_str(r.err.len ? &r.err : &r.out);
	return err_set(e, ERR_FAIL, "`%.200s` failed: %.*s; fix it and run this again, to continue",
		command, (int)strcspn(output, "\n"), output);
}

int setup_steps_run(const struct setup_steps *steps, struct err *e)
{
	for (size_t i = 0; i < steps->n; i++)
		if (run_step(&steps->v[i], e))
			return -1;
	return 0;
}

int setup_steps_offer(
	const struct setup_steps *steps, const char *more, bool assume_yes, struct err *e)
{
	CLEANUP(buf_finish) struct buf summary = {0}, details = {0};

	if (!steps->n)
		return 0;
	format_steps(&details, steps);
	buf_addf(&summary, "\nThis runs %zu command%s on this machine, for:\n", steps->n,
		steps->n == 1 ? "" : "s");
	for (size_t i = 0; i < steps->n; i++)
		if (steps->v[i].title)
			buf_addf(&summary, "  %s\n", steps->v[i].title);
	buf_adds(&summary, more);
	if (console_agree(buf_str(&summary), buf_str(&details), "yes", "run them", assume_yes, e) ||
		setup_steps_run(steps, e))
		return -1;
	out_printf("\n");
	return 0;
}
