#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/cleanup.h"
#include "base/mem.h"
#include "ui/widget/step_heading.h"

static void a_heading_becomes_words_and_keeps_its_params(void **)
{
	static const char *const rows[][2] = {
		{"1. a: package upgrade all offer=95", "1. a: upgrade all packages"},
		{"1. a: package upgrade all except=x,y offer=95",
			"1. a: upgrade all packages (except x,y)"},
		{"2. a: compose update /srv/w from=c:1,d:1 in=w.yml to=c:2@sha256:0,d:2@sha256:1",
			"2. a: update /srv/w from c:1, d:1 to c:2, d:2 (in w.yml)"},
		{"1-2. a, b: file write /etc/x mode=4755 offer=1",
			"1-2. a, b: write file /etc/x (mode 4755, offer 1)"},
		{"Rollback of 1. a: unit stop x", "Rollback of 1. a: stop unit x"},
		{"1. a: package revert all update=0f", "1. a: take back an update of packages"},
		{"2. a: reboot host now", "2. a: reboot now"},
		{"1. a: checkout pull /w from=0123456789abcd to=f",
			"1. a: take new commits into /w from commit 0123456789ab to commit f"},
		{"1. a: checkout reset /w from=f to=0",
			"1. a: take /w back from commit f to commit 0"},
		{"1. a: compose up /w", "1. a: bring up the project /w"},
		{"4. b: backup recover /w from=a restic=/r files=/w/c.yml images=c:1@sha256:0f "
		 "public=AAAA",
			"4. b: restore the project /w (from a, restic /r, images c:1)"},
		{"4. b: backup recover /w borg=ssh:/%2Fnas/.%2Fr",
			"4. b: restore the project /w (borg ssh://nas/./r)"},
		{"1. a: command run /bin/echo x=1", nullptr},
		{"1. a: file write /etc/x and more", nullptr},
		{"1. a: file write", nullptr},
		{"a: file read /etc/x", nullptr},
		{"", nullptr},
	};

	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		CLEANUP_FREE char *text = step_heading(rows[i][0]);

		assert_string_equal(text, rows[i][1] ? rows[i][1] : rows[i][0]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_heading_becomes_words_and_keeps_its_params)};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
