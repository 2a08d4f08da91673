/* Only a repository that SSH reaches on an enrolled host gets steps that authorize a key. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "server/change/propose/admit.h"

static void finds_the_host_of_a_repository(void **)
{
	static const char *const cases[][3] = {
		{"restic", "sftp:store@nas:restic", "nas store /~/restic"},
		{"restic", "sftp:NAS:/srv/restic/", "nas root /srv/restic"},
		{"restic", "sftp://store@192.0.2.1:22//srv/restic", "nas store /srv/restic"},
		{"restic", "sftp://store@far:2222/restic", "far store /~/restic"},
		{"restic", "sftp:store@nas:", "nas store /~"},
		{"borg", "ssh://store@nas/./borg", "nas store /~/borg"},
		{"borg", "ssh://store@nas/~/borg", "nas store /~/borg"},
		{"borg", "ssh://store@nas/srv/borg", "nas store /srv/borg"},
		{"borg", "store@nas:borg", "nas store /~/borg"},
		{"restic", "sftp://store@nas:2222/restic", ""},
		{"restic", "sftp:store@far:restic", ""},
		{"restic", "sftp:store@nas.example.com:restic", ""},
		{"restic", "sftp:store@watched:restic", ""},
		{"restic", "sftp:-oX@nas:restic", ""},
		{"restic", "sftp:store@nas:../restic", ""},
		{"restic", "sftp://nas", ""},
		{"restic", "rest:http://nas/restic", ""},
		{"borg", "ssh://store@nas/~max/borg", ""},
		{"borg", "/mnt/nas:borg", ""},
		{"borg", "file://nas/borg", ""},
	};
	struct host hosts[] = {
		{.name = (char[]){"nas"}, .address = (char[]){"192.0.2.1"}, .port = 22},
		{.name = (char[]){"far"}, .address = (char[]){"192.0.2.2"}, .port = 2222},
		{.name = (char[]){"watched"}, .address = (char[]){"192.0.2.3"}, .port = 22},
	};
	const struct fleet fleet = {.hosts = hosts, .host_count = 3};

	hosts[0].boundary = hosts[1].boundary = (char[]){""};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP(storages_finish) struct storages list = {};
		CLEANUP_FREE char *found = nullptr;

		storages_add(&list, &fleet, cases[i][0], cases[i][1], "secret");
		found = list.n ? xasprintf("%s %s %s", list.v->host, list.v->account, list.v->path)
			       : xstrdup("");
		assert_string_equal(found, cases[i][2]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(finds_the_host_of_a_repository)};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
