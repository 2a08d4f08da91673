/* Who can replace a program, by the owners, modes and ACLs of the folders above it. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "base/strs.h"
#include "change/state/path_safety.h"

static const char accounts[] = "root:x:0:0:root:/root:/bin/bash\n"
			       "max:x:1000:1000:Max:/home/max:/bin/bash\n"
			       "luna:x:1001:1001:Luna:/home/luna:/bin/bash\n"
			       "vera:x:1002:1002:Vera:/home/vera:/bin/bash\n"
			       "root:x:0:\n"
			       "sudo:x:27:max\n"
			       "staff:x:50:\n"
			       "web:x:60:luna,max\n"
			       "directory:x:70:max,nova\n"
			       "max:x:1000:\n"
			       "luna:x:1001:\n"
			       "vera:x:1002:\n";

/* Below "/", which is root's. */
static const struct {
	const char *name;
	unsigned mode;
	long uid, gid;
	bool has_acl;
	const char *refusal; /* NULL: nobody can replace the program */
} cases[] = {
	{"root's", 0755, 0, 0, false, NULL},
	{"a stranger's folder", 0755, 1001, 0, false, "luna owns /srv"},
	{"who may become root", 0755, 1000, 0, false, NULL},
	{"an unknown uid", 0755, 4711, 0, false, "4711 owns"},
	{"anybody writes", 0757, 0, 0, false, "`chmod o-w /srv`"},
	{"anybody writes, but sticky", 01777, 0, 0, false, NULL},
	{"a group without members", 0775, 0, 50, false, NULL},
	{"a group by its primary members", 0775, 0, 1001, false,
		"luna could replace it at any moment: `chmod g-w /srv`"},
	{"a group with one stranger", 0775, 0, 60, false, "luna could replace it"},
	{"a group with a member who has no account here", 0775, 0, 70, false,
		"directory could replace it"},
	{"a group that the host does not know", 0775, 0, 4711, false,
		"an unknown group could replace it"},
	{"an ACL that may let others write", 0775, 0, 0, true, "`setfacl -b /srv`"},
	{"an ACL whose mask lets nobody write", 0755, 0, 0, true, NULL},
};

static void the_right_people_are_trusted(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct folder v[] = {{.path = (char *)"/", .mode = 0755},
			{(char *)"/srv", cases[i].mode, cases[i].uid, cases[i].gid,
				cases[i].has_acl},
			{.path = (char *)"/srv/f", .mode = 0755}};
		struct folders f = {.v = v, .n = 3};
		struct err e = {0};
		int rc = folders_check(&f, "/srv/f", accounts, 0, &e);

		if (rc != (cases[i].refusal ? -1 : 0) ||
			(cases[i].refusal && !strstr(e.msg, cases[i].refusal)))
			fail_msg("%s: %s", cases[i].name, rc ? e.msg : "trusted");
	}
}

/* opsdeck's own account on this machine is not root. */
static void our_own_folders_are_trusted_here(void **state)
{
	struct folder v[] = {{.path = (char *)"/srv", .mode = 0755, .uid = 4711}};
	struct folders f = {.v = v, .n = 1};
	struct err e = {0};

	(void)state;
	assert_int_equal(folders_check(&f, "/srv/f", NULL, 4711, &e), 0);
	assert_int_equal(folders_check(&f, "/srv/f", NULL, 0, &e), -1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_right_people_are_trusted),
		cmocka_unit_test(our_own_folders_are_trusted_here),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
