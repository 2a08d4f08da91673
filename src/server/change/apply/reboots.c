#include "config.h"

#include "server/change/apply/reboots.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"

/* True if the command reboots the host on which it runs within ten minutes. */
static bool is_reboot(const struct strs *argv)
{
	const char *program = path_base(argv->v[0]), *first = "", *last = "";

	for (size_t i = 1; i < argv->n; i++) {
		const char *word = argv->v[i];

		if (str_starts(word, "--on-calendar") || str_starts(word, "--when"))
			return false;
		if (*word == '-')
			continue;
		last = path_base(word);
		first = *first ? first : word;
	}
	if (str_eq(program, "systemctl") || str_eq(program, "systemd-run"))
		return str_eq(last, "reboot") || str_eq(last, "reboot.target") ||
		       str_eq(last, "kexec");
	if (str_eq(program, "shutdown")) /* shutdown's time is "now", "+MINUTES" or "HH:MM" */
		return (strs_has(argv, "-r") || strs_has(argv, "--reboot")) &&
		       !strchr(first, ':') && strtol(first, NULL, 10) <= 10;
	return str_eq(program, "reboot");
}

bool step_reboots(const struct step *s)
{
	return step_is(s, TYPE_REBOOT) || (s->argv.n && is_reboot(&s->argv));
}

static bool has_reboot(const struct proposal *p, const char *host, bool also_if_needed)
{
	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++) {
		if (!str_eq(s->host, host))
			continue;
		if (step_is(s, TYPE_COMMAND) && is_reboot(&s->argv))
			return true;
		if (step_is(s, TYPE_REBOOT) && (also_if_needed || str_eq(s->object, "now")))
			return true;
	}
	return false;
}

bool proposal_reboots(const struct proposal *p, const char *host)
{
	return has_reboot(p, host, true);
}

bool proposal_must_reboot(const struct proposal *p, const char *host)
{
	return has_reboot(p, host, false);
}
