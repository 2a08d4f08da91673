/* Whatever stands in an ssh_config, and whatever ssh answers: names without wildcards are found,
 * and the hosts make a fleet.yml that reads. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "config/fleet/fleet.h"
#include "cli/import/sshconfig.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void require(int truth)
{
	if (!truth)
		abort();
}

/* Every Include is the file itself. */
static int include(
	void *arg, const char *pattern, struct strs *names, struct strs *texts, struct err *e)
{
	(void)pattern;
	(void)e;
	strs_add(names, "again");
	strs_add(texts, arg);
	return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct strs names = {0}, places = {0};
	struct import_hosts f = {0};
	struct fleet *fleet = NULL;
	struct buf text = {0}, out = {0};
	struct err e = {0};
	char *user;

	buf_add(&text, data, n);
	if (ssh_config_names(&names, &places, buf_str(&text), "f", include,
		    (char *)(uintptr_t)buf_str(&text), &e))
		require(e.code == ERR_INPUT || e.code == ERR_LIMIT);
	require(names.n == places.n);
	user = ssh_config_value(buf_str(&text), "user");
	for (size_t i = 0; i < names.n && i < 100; i++) {
		require(*names.v[i] && !strpbrk(names.v[i], "*?!"));
		ssh_config_take(&f, names.v[i], places.v[i], buf_str(&text), user);
	}
	if (f.n) {
		buf_adds(&out, "estate: fuzz\nhosts:\n");
		import_hosts_write(&out, &f, 2);
		require(!fleet_read(&fleet, buf_str(&out), out.len, "fleet.yml", &e));
		require(fleet->host_count == f.n);
		fleet_free(fleet);
	}
	free(user);
	buf_finish(&text);
	buf_finish(&out);
	strs_finish(&names);
	strs_finish(&places);
	import_hosts_finish(&f);
	return 0;
}
