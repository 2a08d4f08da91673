#include "config.h"

#include "cli/common/script_isolation.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "store/read.h"

#define REFUSED "--script works only with recorded hosts and a temporary store: "

static int check_dir(const char *state, struct err *e)
{
	const char *named = getenv("TMPDIR");
	CLEANUP_FREE char *temporary = realpath(str_empty(named) ? "/tmp" : named, NULL);
	CLEANUP_FREE char *real = realpath(state, NULL);
	size_t n = temporary ? strlen(temporary) : 0;

	if (!real)
		return err_sys(e, errno, "%s", state);
	if (!n || strncmp(real, temporary, n) != 0 || real[n] != '/')
		return err_set(e, ERR_REFUSED, REFUSED "the store %s is not below %s", real,
			temporary ? temporary : "a temporary directory");
	return 0;
}

static int check_hosts(const struct snapshot *s, struct err *e)
{
	for (size_t i = 0; i < s->host_count; i++) {
		if (!str_eq(s->hosts[i].transport, "replay"))
			return err_set(e, ERR_REFUSED, REFUSED "%s is a real host (transport %s)",
				s->hosts[i].name,
				s->hosts[i].transport ? s->hosts[i].transport : "?");
	}
	return 0;
}

int script_check_isolation(const struct paths *place, struct err *e)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	CLEANUP_FREE char *own = xasprintf("%s/sock", place->state);
	bool is_own = !place->system && str_eq(own, place->socket);

	if (!is_own)
		return err_set(
			e, ERR_REFUSED, REFUSED "%s is another server's socket", place->socket);
	if (check_dir(place->state, e))
		return -1;
	if (reader_open(&reader, place->state, e))
		return err_prefix(e, "cannot open the store for --script");
	return reader_snapshot(reader, &s, e) ? -1 : check_hosts(s, e);
}
