/* The text of a set is short, and hides nothing that changes. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/proposal/condense.h"

#define OFFER "oReason\t(updates) says:\n"
#define UPGRADE OFFER "=1. a: package upgrade all\n"
#define RESTARTS "s"
#define HEX "0123456789abcdef"
#define IMAGE "app:2@sha256:" HEX HEX HEX HEX

/* The first character of each line is its type. "r" is a risk, "o" says that the server
 * offers the update, and "s" lists the services that it restarts. */
static bool add_as(struct condensed *c, const char *id, const char *text)
{
	static const enum review_type types[] = {['k'] = REVIEW_KEY,
		['r'] = REVIEW_KEY,
		['o'] = REVIEW_KEY,
		['s'] = REVIEW_NOTE,
		['='] = REVIEW_HEAD,
		[' '] = REVIEW_SAME,
		['-'] = REVIEW_REMOVED,
		['+'] = REVIEW_ADDED,
		['n'] = REVIEW_NOTE,
		['!'] = REVIEW_WARN};
	CLEANUP(review_finish) struct review v = {0};
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		review_add(&v, types[(int)*lines.v[i]], lines.v[i] + 1);
		review_last(&v)->state = *lines.v[i] == 'r' ? FINDING_WARN : FINDING_OK;
		if (*lines.v[i] == 'o')
			review_set_code(&v, REVIEW_CODE_OFFER, NULL);
		if (*lines.v[i] == 's') {
			review_set_code(&v, REVIEW_CODE_RESTARTS, NULL);
			strmap_set(&review_last(&v)->fields, "units", lines.v[i] + 1);
		}
	}
	return condensed_add(c, id, &v);
}

static bool add(struct condensed *c, const char *text)
{
	return add_as(c, "P-1", text);
}

static void expect_lines(const struct condensed *c, size_t first, const char *wanted)
{
	CLEANUP(review_finish) struct review v = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	condensed_write(&v, c);
	for (size_t i = first; i < v.line_count; i++)
		buf_addf(&text, "%s\n", v.lines[i].text);
	assert_string_equal(buf_str(&text), wanted);
}

static void thirty_hosts_share_their_lines(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	for (int i = 0; i < 30; i++) {
		CLEANUP_FREE char *text =
			xasprintf(OFFER "rRisks\tyour login, once, on h%d\n"
					"=1. h%d: package upgrade all offer=%d\n-ssl 1\n+ssl "
					"2\n-libssl 1\n+libssl 2\n%s",
				i, i, i, i == 7 ? "-vim 1\n+vi 1\n!no way back" : "-vim 1\n+vim 3");

		assert_true(add(&c, text));
	}
	expect_lines(&c, 1,
		"Versions\tall hosts: ssl, libssl 1 -> 2\n"
		"Versions\tall hosts but h7: vim 1 -> 3\n"
		"Adds\tP-1 h7: vi 1\n"
		"REMOVES\tP-1 h7: vim 1\n"
		"Risks\tall hosts: your login, once\n"
		"Risks\tP-1 h7: no way back\n");
}

static void restarts_share_one_line(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	add(&c, UPGRADE RESTARTS "cron db");
	add(&c, OFFER "=1. b: package upgrade all\n" RESTARTS "cron");
	expect_lines(&c, 1, "Restarts\tcron (a, b), db (P-1 a); packages may restart more\n");
}

static void a_host_is_named_once(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	add_as(&c, "P-1", OFFER "=1. a: compose patch /x\n!load\n!root");
	add_as(&c, "P-2", OFFER "=1. a: compose patch /y\n!load");
	add_as(&c, "P-3", OFFER "=1. a: compose patch /z\n!load\n!root");
	expect_lines(&c, 3, "Risks\ta: load\nRisks\tP-1, P-3 a: root\n");
}

static void an_image_is_named_once(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	add(&c, OFFER "=1. a: compose update /x from=app:1 to=" IMAGE "\n-app:1\n+" IMAGE
		      "\n+db:9");
	expect_lines(&c, 0,
		"Does\tP-1 a: compose update /x from=app:1 to=app:2@sha256:0123456789ab\n"
		"Adds\tP-1 a: db:9\n");
}

static void only_routine_updates_are_condensed(void **state)
{
	static const char *const others[] = {UPGRADE "=2. a: command run /bin/sh",
		UPGRADE "=2. b: reboot host now", UPGRADE "=Rollback of 1. a: reboot host now",
		UPGRADE "=2. ops repo: policy.yml", UPGRADE " hidden data",
		"kReason\tluna says:\n=1. a: package upgrade all"};
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		assert_false(add(&c, others[i]));
	expect_lines(&c, 0, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(thirty_hosts_share_their_lines),
		cmocka_unit_test(restarts_share_one_line),
		cmocka_unit_test(a_host_is_named_once),
		cmocka_unit_test(an_image_is_named_once),
		cmocka_unit_test(only_routine_updates_are_condensed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
