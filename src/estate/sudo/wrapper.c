#include "config.h"

#include "estate/sudo/wrapper.h"

#include <string.h>

#include "base/buf.h"
#include "estate/sudo/install.h"
#include "estate/sudo/sudoers.h"

#define NOT_CALLED "sudo not called: "

/* Messages of sudo (1.9) and sudo-rs (0.2) when no sudoers rule covers the command. */
static const char *const refusals[] = {"a password is required", "a terminal is required",
	"you must have a tty", "is not allowed to execute", "is not in the sudoers file",
	"may not run sudo", "is not allowed to run sudo", "I'm afraid I can't do that",
	"interactive authentication is required", NULL};

static const char functions[] =
#include "estate/sudo/wrapper.sh.inc"
	;

void sudo_wrapper_define(struct buf *out, enum sudo_mode mode, const char *host)
{
	static const char *const modes[] = {
		[SUDO_LINES] = "lines", [SUDO_ALL] = "all", [SUDO_NONE] = "none"};
	CLEANUP(buf_finish) struct buf list = {0};

	for (size_t i = 0; refusals[i]; i++)
		buf_addf(&list, "%s%s", i ? "|" : "", refusals[i]);
	shell_assign(out, "s_mode", modes[mode]);
	shell_assign(out, "s_host", host ? host : "HOST");
	shell_assign(out, "s_stamp_file", SUDO_STAMP);
	shell_assign(out, "s_refused", SUDO_REFUSED);
	shell_assign(out, "s_refusals", buf_str(&list));
	shell_assign(out, "s_not_called", NOT_CALLED);
	buf_adds(out, functions);
}

void sudo_wrapper_call(
	struct buf *out, const struct strs *argv, const char *wrapper, unsigned flags)
{
	CLEANUP(buf_finish) struct buf line = {0};
	struct err e;

	buf_adds(out, "as_root ");
	if (flags & SUDO_FOREIGN)
		buf_adds(out, "-");
	else if (sudo_line(&line, "", argv, &e))
		buf_adds(out, "none"); /* no line can allow it */
	else
		sudo_rule_id(out, buf_str(&line));
	buf_addf(out, " %d \"%s\" ", !!(flags & SUDO_FINISH), wrapper);
	shell_quote_argv(out, argv);
}

bool sudo_not_called(const char *err)
{
	return str_starts(err, NOT_CALLED);
}

bool sudo_refused(const char *err)
{
	for (size_t i = 0; refusals[i]; i++)
		if (strstr(err, refusals[i]))
			return true;
	return sudo_not_called(err);
}
