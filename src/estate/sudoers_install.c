#include "config.h"

#include "estate/sudoers_install.h"

#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "estate/sudoers.h"

/* No `set -e`: a shell ignores it when the caller tests the status. */
static const char functions[] =
	"PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin LC_ALL=C\n"
	"file=" SUDOERS_FILE " mark=" SUDO_MARK "\n"
	"new=${file%/*}/.opsdeck.new # sudo ignores names with a dot\n"
	"fail() { printf 'opsdeck: %s\\n' \"$1\" >&2; exit 1; }\n"
	"restore() {\n"
	"\tif [ -e \"$new.was\" ]; then mv -f \"$new.was\" \"$file\"; else rm -f \"$file\"; fi\n"
	"\tfail \"$1 (nothing was changed)\"\n"
	"}\n"
	"put_file() {\n"
	"\tgrep -Eqs '^[[:space:]]*[#@]includedir[[:space:]]+/etc/sudoers.d' \\\n"
	"\t\t/etc/sudoers /etc/sudoers-rs /usr/etc/sudoers ||\n"
	"\t\tfail 'sudo does not read /etc/sudoers.d: add an @includedir line with visudo'\n"
	"\tlast=$({ ls \"${file%/*}\"; echo zz-opsdeck; } | grep -Ev '[.]|~$' | LC_ALL=C sort | "
	"tail -n 1)\n"
	"\t[ \"$last\" = zz-opsdeck ] || fail \"$last sorts after $file: rename it first\"\n"
	"\trm -f \"$new\" \"$new.was\"\n"
	"\t(umask 227 && printf %s \"$1\" >\"$new\") && chown 0:0 \"$new\" || fail \"cannot write "
	"$new\"\n"
	"\tsaid=$(visudo -cf \"$new\" 2>&1 >/dev/null) || fail \"visudo refuses the file: $said\"\n"
	"\t[ ! -e \"$file\" ] || ln \"$file\" \"$new.was\" || fail \"cannot keep the old $file\"\n"
	"\tmv -f \"$new\" \"$file\" || fail \"cannot replace $file\"\n"
	"\tsaid=$(visudo -c 2>&1 >/dev/null) || restore \"visudo refuses the whole set: $said\"\n"
	"}\n"
	"put() { # FILE MARK LOGIN...\n"
	"\t[ \"$(id -u)\" = 0 ] || fail 'run this as root'\n"
	"\ttext=$1 ids=$2\n"
	"\tshift 2\n"
	"\tfor login; do id \"$login\" >/dev/null 2>&1 || fail \"there is no account $login\"; "
	"done\n"
	"\ttrap '' HUP INT PIPE TERM # never stop half way\n"
	"\ttrap 'rm -f \"$new\" \"$new.was\" \"$mark.new\"' EXIT\n"
	"\tumask 022\n"
	"\tmkdir -p \"${mark%/*}\" && printf %s \"$ids\" >\"$mark.new\" || fail \"cannot write "
	"$mark\"\n"
	"\tif [ \"$text\" ]; then put_file \"$text\"; else rm -f \"$file\" || exit 1; fi\n"
	"\tmv -f \"$mark.new\" \"$mark\" && rm -f " SUDO_REFUSED "* || exit 1\n"
	"\tfor login; do\n"
	"\t\trefused=" SUDO_REFUSED "$login\n"
	"\t\ttouch \"$refused\" && chown \"$login\" \"$refused\" || exit 1\n"
	"\tdone\n"
	"}\n";

void sudo_rule_id(struct buf *out, const char *line)
{
	const char *rule = line + strcspn(line, " ");
	char hex[SHA256_HEX];

	sha256_hex(hex, rule, strlen(rule));
	buf_addf(out, "%.12s", hex);
}

static void write_mark(struct buf *out, const struct buf *text, const struct strs *lines)
{
	char hex[SHA256_HEX];

	sha256_hex(hex, buf_str(text), text->len);
	buf_addf(out, "%s\n", hex);
	for (size_t i = 0; i < lines->n; i++) {
		buf_addf(out, "%.*s:", (int)strcspn(lines->v[i], " "), lines->v[i]);
		sudo_rule_id(out, lines->v[i]);
		buf_addc(out, '\n');
	}
}

static int call_put(struct buf *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0}, mark = {0};
	CLEANUP(strs_finish) struct strs lines = {0}, argv = {0};
	int rc = sudoers_render(&text, c, h, e) ? -1 : sudo_lines_for_host(&lines, c, h, e);

	write_mark(&mark, &text, &lines);
	strs_add(&argv, "put");
	strs_add(&argv, buf_str(&text));
	strs_add(&argv, buf_str(&mark));
	for (int i = 0; i < IDENTITY_COUNT; i++)
		strs_add(&argv, h->user[i]);
	if (!rc)
		shell_quote_argv(out, &argv);
	return rc;
}

int sudoers_installer(
	struct buf *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	buf_addf(out, "(\n%s", functions);
	if (call_put(out, c, h, e))
		return -1;
	buf_adds(out, "\n) </dev/null\n");
	return 0;
}

int sudoers_installer_all(
	struct buf *out, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	CLEANUP(buf_finish) struct buf names = {0};
	int rc = 0;

	buf_addf(out,
		"#!/bin/sh\n"
		"# Puts opsdeck's sudoers file in place. Read it, then run it as root on each "
		"host:\n"
		"#   sh SCRIPT HOST      checks the file with visudo and installs it\n"
		"#   sh SCRIPT           lists the hosts it knows\n"
		"%s\ncase ${1-} in\n",
		functions);
	for (size_t i = 0; !rc && i < f->host_count; i++) {
		const struct host *h = &f->hosts[i];

		if (!host_uses_sudo(h))
			continue;
		buf_addf(&names, " %s", h->name);
		buf_addf(out, "%s)\n\t", h->name);
		rc = call_put(out, c, h, e);
		buf_adds(out, "\n\t;;\n");
	}
	buf_addf(out,
		"\"\") echo \"hosts:%s\" ;;\n"
		"*) echo \"opsdeck: no host $1 here\" >&2; exit 2 ;;\n"
		"esac\n",
		buf_str(&names));
	return rc;
}

void sudoers_installed_test(struct buf *out, const char *rendered)
{
	char hex[SHA256_HEX];

	sha256_hex(hex, rendered, strlen(rendered));
	buf_addf(out, "{ grep -qs '^%s$' " SUDO_MARK " && ! grep -qs . " SUDO_REFUSED "*; }", hex);
}
