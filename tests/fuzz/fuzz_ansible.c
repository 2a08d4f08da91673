/* Whatever is given for a list of Ansible's: it is refused, or its hosts make a fleet.yml that
 * reads. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "config/fleet/fleet.h"
#include "cli/import/ansible.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void require(int truth)
{
	if (!truth)
		abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct import_hosts f = {0};
	struct fleet *fleet = NULL;
	struct buf out = {0};
	struct err e = {0};

	if (ansible_hosts(&f, (const char *)data, n, "f", &(struct ansible_defaults){0}, &e)) {
		require(e.code == ERR_INPUT || e.code == ERR_LIMIT);
		require(*e.msg == 'f');
	} else if (f.n) {
		buf_adds(&out, "estate: fuzz\nhosts:\n");
		import_hosts_write(&out, &f, 2);
		require(!fleet_read(&fleet, buf_str(&out), out.len, "fleet.yml", &e));
		require(fleet->host_count == f.n);
		fleet_free(fleet);
	}
	buf_finish(&out);
	import_hosts_finish(&f);
	return 0;
}
