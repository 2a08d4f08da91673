/* Who can replace a file, by the owners, modes and ACLs of the folders above it. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "base/strs.h"
#include "change/apply/path_safety.h"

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

#define TOP "/", 0755, 0, 0, NULL

/* The last folder of each case holds the file. */
static const struct {
	const char *name;
	struct {
		const char *path;
		unsigned mode;
		long uid, gid;
		const char *acl;
	} folders[3];
	const char *owner;
	long file_uid;
	const char *refusal; /* NULL: nobody can replace the file */
	bool by_owner;
} cases[] = {
	{"root's", {{TOP}, {"/etc", 0755, 0, 0, NULL}}, "root", 0, NULL, false},
	{"a stranger's folder", {{TOP}, {"/srv", 0755, 1001, 0, NULL}}, "root", 0,
		"luna could replace it at any moment: `chown root /srv`", false},
	{"a stranger's folder above",
		{{TOP}, {"/srv", 0755, 1001, 0, NULL}, {"/srv/a", 0755, 0, 0, NULL}}, "root", 0,
		"`chown root /srv`", false},
	{"who may become root", {{TOP}, {"/srv", 0755, 1000, 0, NULL}}, "root", 0, NULL, false},
	{"the file's owner", {{TOP}, {"/srv", 0755, 1001, 0, NULL}}, "luna", 1001, NULL, true},
	{"the file's owner by number", {{TOP}, {"/srv", 0755, 1001, 0, NULL}}, "1001", -1, NULL,
		true},
	{"another's file in the owner's folder", {{TOP}, {"/srv", 0755, 1001, 0, NULL}}, "luna", 0,
		"does not belong to luna", true},
	{"a root file in a home", {{TOP}, {"/home/vera", 0755, 1002, 0, NULL}}, "root", 0,
		"`chown vera /home/vera/f`", false},
	{"an unknown uid", {{TOP}, {"/srv", 0755, 4711, 0, NULL}}, "root", 0, "4711 could replace",
		false},
	{"anybody writes", {{TOP}, {"/srv", 0757, 0, 0, NULL}}, "root", 0, "`chmod o-w /srv`",
		false},
	{"anybody writes, but sticky", {{TOP}, {"/tmp", 01777, 0, 0, NULL}}, "root", 0, NULL,
		false},
	{"a group without members", {{TOP}, {"/srv", 0775, 0, 50, NULL}}, "root", 0, NULL, false},
	{"a user's own group", {{TOP}, {"/srv", 0775, 1001, 1001, NULL}}, "luna", 1001, NULL, true},
	{"a group by its primary members", {{TOP}, {"/srv", 0775, 0, 1001, NULL}}, "root", 0,
		"luna could replace it at any moment: `chmod g-w /srv`", false},
	{"a group with one stranger", {{TOP}, {"/srv", 0775, 0, 60, NULL}}, "root", 0,
		"luna could replace it", false},
	{"a group with a member who has no account here", {{TOP}, {"/srv", 0775, 0, 70, NULL}},
		"root", 0, "directory could replace it", false},
	{"a group whose member without an account is the owner",
		{{TOP}, {"/srv", 0775, 0, 70, NULL}}, "nova", -1, NULL, true},
	{"a group that the host does not know", {{TOP}, {"/srv", 0775, 0, 4711, NULL}}, "root", 0,
		"an unknown group could replace it at any moment: `chmod g-w /srv`", false},
	{"an ACL for a stranger",
		{{TOP}, {"/srv", 0775, 0, 0,
				"user::rwx,user:vera:rwx,group::r-x,mask::rwx,other::r-x"}},
		"root", 0, "vera could replace it at any moment: `setfacl -b /srv`", false},
	{"an ACL for a group",
		{{TOP}, {"/srv", 0775, 0, 0,
				"user::rwx,group::r-x,group:web:rwx,mask::rwx,other::r-x"}},
		"root", 0, "luna could replace it", false},
	{"an ACL for a group that the host does not know",
		{{TOP}, {"/srv", 0775, 0, 0,
				"user::rwx,group::r-x,group:4711:rwx,mask::rwx,other::r-x"}},
		"root", 0, "an unknown group could replace it", false},
	{"an ACL that lets nobody else write",
		{{TOP}, {"/srv", 0775, 0, 60,
				"user::rwx,user:max:rwx,user:vera:r-x,group::r-x,mask::rwx,other::"
				"r-x"}},
		"root", 0, NULL, false},
};

static void the_right_people_are_trusted(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct folder v[3];
		struct folders f = {.v = v};
		struct folders_who who = {.owner = cases[i].owner, .file_uid = cases[i].file_uid};
		bool by_owner = false;
		char file[64];
		struct err e = {0};
		int rc;

		for (; f.n < 3 && cases[i].folders[f.n].path; f.n++)
			v[f.n] = (struct folder){
				.path = (char *)(uintptr_t)cases[i].folders[f.n].path,
				.mode = cases[i].folders[f.n].mode,
				.uid = cases[i].folders[f.n].uid,
				.gid = cases[i].folders[f.n].gid,
				.acl = (char *)(uintptr_t)cases[i].folders[f.n].acl};
		snprintf(file, sizeof file, "%s/f", v[f.n - 1].path);
		who.accounts = folders_need_accounts(&f) ? accounts : NULL;
		rc = folders_check(&f, file, &who, &by_owner, &e);
		if (rc != (cases[i].refusal ? -1 : 0) ||
			(cases[i].refusal && !strstr(e.msg, cases[i].refusal)))
			fail_msg("%s: %s", cases[i].name, rc ? e.msg : "trusted");
		if (by_owner != cases[i].by_owner)
			fail_msg("%s: by_owner is %d", cases[i].name, by_owner);
	}
}

/* opsdeck's own account on this machine is not root. */
static void our_own_folders_are_trusted_here(void **state)
{
	struct folder v[] = {{.path = (char *)(uintptr_t) "/srv", .mode = 0755, .uid = 4711}};
	struct folders f = {.v = v, .n = 1};
	struct folders_who who = {.owner = "root", .file_uid = 4711, .own_uid = 4711};
	bool by_owner;
	struct err e = {0};

	(void)state;
	assert_int_equal(folders_check(&f, "/srv/f", &who, &by_owner, &e), 0);
	who.own_uid = 0;
	assert_int_equal(folders_check(&f, "/srv/f", &who, &by_owner, &e), -1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_right_people_are_trusted),
		cmocka_unit_test(our_own_folders_are_trusted_here),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
