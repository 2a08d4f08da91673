#include "config.h"

#include "server/sweep/reachable.h"

#include <stdlib.h>
#include <string.h>

#include "base/err.h"
#include "base/hash.h"
#include "base/mem.h"
#include "model/finding/finding.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "server/sweep/collect.h"

void reachable_judge(struct finding *f, const struct host *host, const struct check *check,
	const struct err *error, int64_t at_ms, int64_t connect_ms)
{
	char hex[SHA256_HEX], *id = xasprintf("%s\n%s\nunreachable", host->name, check->name);

	*f = (struct finding){.host = xstrdup(host->name),
		.check = xstrdup(check->name),
		.at_ms = at_ms,
		.every_ms = check_every_ms(check, host)};
	sha256_hex(hex, id, strlen(id));
	free(id);
	f->fingerprint = xstrdup(hex);
	f->state = error ? FINDING_UNREACHABLE : FINDING_OK;
	if (error && (error->code == ERR_UNREACHABLE || error->code == ERR_TIMEOUT))
		f->condition = CONDITION_DOWN;
	if (error && error->untrusted_key)
		f->condition = CONDITION_HOST_KEY;
	if (f->condition == CONDITION_DOWN && host->usually_off)
		f->state = FINDING_EXCEPTED;
	if (error)
		f->summary = xasprintf(
			"%s%s", f->state == FINDING_EXCEPTED ? "off, as usual: " : "", error->msg);
	else if (host->transport == TRANSPORT_LOCAL)
		f->summary = xstrdup("this machine");
	else
		f->summary = xasprintf("answers (%lld ms to connect)", (long long)connect_ms);
	if (!error)
		*ARR_ADD(f->metrics, f->metric_count, f->metric_cap) =
			(struct metric){.name = xstrdup("connect"),
				.unit = xstrdup("seconds"),
				.value = (double)connect_ms / 1000};
}

void reachable_note_access(struct finding *f, const struct catalogue *all, const struct host *host,
	const struct collect_access *access)
{
	CLEANUP(strs_finish) struct strs unseen = {0}, notes = {0};
	/* An enrolled host without a gate was enrolled by an earlier version of opsdeck. */
	bool is_old = *access->sums ? !gate_is_current(access->sums, all, host)
				    : access->has_shell && host->has_found &&
					      host->sudo != SUDO_NONE && !host_is_own_account(host);

	if (access->has_shell && host->transport == TRANSPORT_SSH)
		strs_addf(&notes, "not confined: the server's key has a shell as %s",
			host->user[IDENTITY_READ]);
	for (size_t i = 0; host->sudo == SUDO_NONE && i < all->check_count; i++)
		if (check_is_chosen(&all->checks[i], host) && !check_applies(&all->checks[i], host))
			strs_add(&unseen, all->checks[i].name);
	if (unseen.n) {
		CLEANUP_FREE char *list = strs_join(&unseen, ", ");

		strs_addf(&notes, "without sudo, not checked: %s", list);
		f->condition = CONDITION_NO_SUDO;
	}
	if (is_old) {
		strs_addf(&notes, "enrolment out of date: run `opsdeck host enrol %s`", host->name);
		f->condition = CONDITION_SUDO_OLD;
	}
	if (notes.n) {
		free(f->summary);
		f->summary = strs_join(&notes, "; ");
	}
}
