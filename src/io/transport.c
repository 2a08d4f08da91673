#include "config.h"

#include "io/transport.h"

#include "base/log.h"
#include "base/mem.h"

char *transport_log_start(const struct log *log, const struct transport_spec *spec)
{
	char *label;

	if (!log)
		return NULL;
	label = xasprintf("%s (%s): %s", spec->host->name, identity_name(spec->identity),
		spec->purpose ? spec->purpose : "script");
	log_line(log, LOG_LEVEL_DEBUG, "%s: starting, with a deadline of %lld s", label,
		(long long)spec->deadline_ms / 1000);
	return label;
}

void transport_log_end(const struct log *log, const char *label, const struct transport_result *r,
	int64_t duration_ms)
{
	if (r->ended)
		log_line(log, LOG_LEVEL_DEBUG, "%s: exit status %d after %lld ms", label,
			r->exit_status, (long long)duration_ms);
	else
		log_line(log, LOG_LEVEL_DEBUG, "%s: failed after %lld ms: %s", label,
			(long long)duration_ms, r->error.msg);
}
