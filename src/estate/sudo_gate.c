#include "config.h"

#include "estate/sudo_gate.h"

#include <string.h>

#include "base/buf.h"
#include "estate/sudoers.h"
#include "estate/sudoers_install.h"

#define NOT_CALLED "sudo not called: "

/* Messages of sudo (1.9) and sudo-rs (0.2) when no sudoers rule covers the command. */
static const char *const refusals[] = {"a password is required", "a terminal is required",
	"you must have a tty", "is not allowed to execute", "is not in the sudoers file",
	"may not run sudo", "is not allowed to run sudo", "I'm afraid I can't do that",
	"interactive authentication is required", NULL};

/*
 * A login that was never enrolled, as with a handwritten `sudo: all`, notes a refusal in its home
 * folder.
 */
static const char state[] =
	"s_nl='\n' s_seen= s_me=$(id -un)\n"
	"s_note=" SUDO_REFUSED "$s_me\n"
	"[ -e \"$s_note\" ] || s_note=${HOME:-/nonexistent}/.opsdeck-sudo-refused\n";

static const char need_mark[] = "[ \"${s_mark:=$(cat " SUDO_MARK " 2>/dev/null)}\" ] ||\n"
				"{ s_no 'not enrolled, or set up by an older version'; return; }\n"
				"case -$s_nl$s_mark in \"$s_id\"* | *\"$s_nl$s_me:$s_id\"*) ;;\n"
				"*) s_no 'the installed lines lack this command'; return ;; esac\n";

static const char need_no_refusal[] =
	"for s_f in \"$s_note\" " SUDO_REFUSED "*; do [ ! -s \"$s_f\" ] || s_seen=y; done\n"
	"[ \"$s_seen$s_finish\" != y0 ] || { s_no 'it has refused a command'; return; }\n";

/* sudo treats a missing program as a failed attempt too. In a folder that is closed to the login,
 * assume that the program is there. */
static const char need_program[] =
	"s_f=$1\n"
	"while [ ! -e \"$s_f\" ] && [ \"$s_f\" != \"${s_f%/*}\" ]; do s_f=${s_f%/*}; done\n"
	"if [ \"$s_f\" != \"$1\" ] && [ -x \"$s_f/\" ] && [ ! -h \"$1\" ]; then\n"
	"printf '%s: command not found\\n' \"$1\" >&2; return 127; fi\n";

/* Only the first line counts, and only if it begins like one of sudo's: a tool's errors can quote
 * text that any user of the host has chosen. */
static const char call[] =
	"{ s_err=$($s_wrap sudo -n \"$@\" 2>&1 >&3 3>&-); s_rc=$?; } 3>&1\n"
	"[ -z \"$s_err\" ] || printf '%s\\n' \"$s_err\" >&2\n"
	"case $s_err in 'sudo: unable to resolve'*) s_err=${s_err#*\"$s_nl\"} ;; esac\n"
	"case $s_rc$s_err in 1sudo:* | 1sudo-rs:* | '1Sorry, user '* | \"1$s_me is not \"*)\n"
	"case ${s_err%%\"$s_nl\"*} in ";

static const char note_refusal[] = ")\ns_seen=y; (echo refused >\"$s_note\") 2>/dev/null ;;\n"
				   "esac ;; esac\n"
				   "return $s_rc\n}\n";

void sudo_gate_define(struct buf *out, enum sudo_mode mode, const char *host)
{
	buf_addf(out,
		"%ss_mark=\n"
		"s_no() { echo \"" NOT_CALLED "$1: run \\`opsdeck enrol %s\\`\" >&2; return 1; }\n"
		"as_root() {\n"
		"s_id=$1 s_finish=$2 s_wrap=$3; shift 3\n"
		"[ \"$s_me\" != root ] || { $s_wrap \"$@\"; return; }\n",
		state, host ? host : "HOST");
	if (mode == SUDO_NONE) {
		buf_adds(out, "s_no 'enrolled without sudo'\n}\n");
		return;
	}
	buf_adds(out, need_program);
	if (mode == SUDO_LINES)
		buf_adds(out, need_mark);
	buf_adds(out, need_no_refusal);
	buf_adds(out, call);
	for (size_t i = 0; refusals[i]; i++)
		buf_addf(out, "%s*\"%s\"*", i ? "|" : "", refusals[i]);
	buf_adds(out, note_refusal);
}

void sudo_gate_call(struct buf *out, const struct strs *argv, const char *wrapper, unsigned flags)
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

void sudo_gate_command(struct buf *out, const struct host *h, enum identity id,
	const struct strs *argv, unsigned flags)
{
	/* The mark says nothing about a person's own rights. */
	if (h->own_login && id == IDENTITY_APPLY) {
		buf_adds(out, "sudo -n ");
		shell_quote_argv(out, argv);
		return;
	}
	buf_adds(out, "{ ");
	sudo_gate_define(out, h->sudo, h->name);
	sudo_gate_call(out, argv, "", flags);
	buf_adds(out, "; }");
}

bool sudo_refused(const char *err)
{
	for (size_t i = 0; refusals[i]; i++)
		if (strstr(err, refusals[i]))
			return true;
	return str_starts(err, NOT_CALLED);
}
