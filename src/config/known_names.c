#include "config.h"

#include "config/known_names.h"

#include <string.h>

#include "base/buf.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "model/outage.h"

#define NAMES_SHOWN 30

/* Fail if `name` is set but is not in the list `known`. Frees the list in either case. */
static int check_name(const char *what, const char *name, struct strs *known, struct err *e)
{
	CLEANUP(buf_finish) struct buf list = {0};
	const char *near;

	if (!name || strs_has(known, name)) {
		strs_finish(known);
		return 0;
	}
	near = known->n ? doc_nearest(name, (const char *const *)known->v) : NULL;
	for (size_t i = 0; i < known->n && i < NAMES_SHOWN; i++)
		buf_addf(&list, " %s", known->v[i]);
	if (near)
		err_set(e, ERR_MISSING, "there is no %s %.64s: did you mean %s?", what, name, near);
	else
		err_set(e, ERR_MISSING, "there is no %s %.64s; there are %zu:%s%s", what, name,
			known->n, buf_str(&list), known->n > NAMES_SHOWN ? " ..." : "");
	strs_finish(known);
	return -1;
}

int known_names(const struct snapshot *s, const char *host, const char *check, struct err *e)
{
	struct strs hosts = {0}, checks = {0};
	const struct snap_host *h;

	if ((host || check) && !s->host_count && s->server_error)
		return err_set(e, ERR_MISSING, "%s", s->server_error);
	if (host && !s->mirror && strchr(host, '/'))
		return err_set(e, ERR_MISSING,
			"there is no host %.64s here: SITE/HOST is a name in `opsdeck --sites`; on "
			"that site's bastion, use HOST",
			host);
	for (size_t i = 0; i < s->host_count; i++)
		strs_add(&hosts, s->hosts[i].name);
	if (check_name("host", host && outage_named(s, host) ? NULL : host, &hosts, e))
		return -1;
	h = host ? snapshot_host(s, host) : NULL;
	if (h && check && snapshot_check(s, check) && !snapshot_finding(s, host, check))
		return err_set(e, ERR_MISSING,
			"the check %s is off on %s: the step {check: %s, do: enable, host: %s} "
			"turns it on",
			check, host, check, host);
	for (size_t i = 0; i < (h ? h->finding_count : s->check_count); i++)
		strs_add(&checks, h ? s->findings[h->first_finding + i].check : s->checks[i].name);
	return check_name("check", check, &checks, e);
}
