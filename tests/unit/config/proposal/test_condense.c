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
#define DIGEST "@sha256:" HEX HEX HEX HEX
#define UPDATE(dir, from, to) OFFER "=1. a: compose update " dir " from=" from " to=" to DIGEST "\n"

static void set_code(struct review *v, const char *code, const char *field, const char *value)
{
	review_set_code(v, code, NULL);
	strmap_set(&review_last(v)->fields, field, value);
}

/* The first character of each line is its type. "r" is a risk, "o" says that the server offers the
 * update, "s" lists the services that it restarts, "S" its security updates, and "L" names a
 * package as left out. Return true if the proposal was condensed. */
static bool add_as(struct condensed *c, const char *id, const char *text)
{
	static const enum review_type types[] = {['k'] = REVIEW_KEY,
		['r'] = REVIEW_KEY,
		['o'] = REVIEW_KEY,
		['s'] = REVIEW_NOTE,
		['S'] = REVIEW_DETAIL,
		['L'] = REVIEW_DETAIL,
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
		const char *rest = lines.v[i] + 1;

		if (!*lines.v[i])
			continue;
		review_add(&v, types[(int)*lines.v[i]], rest);
		review_last(&v)->state = *lines.v[i] == 'r' ? FINDING_WARN : FINDING_OK;
		if (*lines.v[i] == 'o')
			review_set_code(&v, REVIEW_CODE_OFFER, NULL);
		if (*lines.v[i] == 's')
			set_code(&v, REVIEW_CODE_RESTARTS, "units", rest);
		if (*lines.v[i] == 'S')
			set_code(&v, REVIEW_CODE_SECURITY, "packages", rest);
		if (*lines.v[i] == 'L')
			set_code(&v, REVIEW_CODE_LEFT_OUT, "package", rest);
	}
	condensed_add(
		c, &(struct condense_input){
			   .id = id, .title = "a title", .hosts = &(struct strs){0}, .review = &v});
	return !c->rows.n || !c->rows.v[c->rows.n - 1].whole;
}

static bool add(struct condensed *c, const char *text)
{
	CLEANUP_FREE char *id = xasprintf("P-%zu", c->part_count + 1);

	return add_as(c, id, text);
}

static void expect_text(struct condensed *c, const char *wanted)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct set_layout layout;

	condensed_close(c);
	layout = set_rows_layout(&c->rows, 72, true);
	for (size_t i = 0; i < c->common.line_count; i++)
		buf_addf(&text, "%s\n", c->common.lines[i].text);
	for (size_t i = 0; i < c->rows.n; i++) {
		CLEANUP(strs_finish) struct strs cells = {0};

		set_row_cells(&cells, &c->rows.v[i], &layout);
		buf_adds(&text, c->rows.v[i].left_out ? "[ ] " : "[x] ");
		for (size_t k = 0; k < cells.n; k++)
			buf_addf(&text, "%s%s", cells.v[k], k >= SET_CELL_HOSTS ? "\n" : "");
	}
	for (size_t i = 0; i < c->notes.line_count; i++)
		buf_addf(&text, "%s\n", c->notes.lines[i].text);
	assert_string_equal(buf_str(&text), wanted);
}

static void three_hundred_hosts_share_their_lines(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	for (int i = 0; i < 300; i++) {
		CLEANUP_FREE char *text =
			xasprintf(OFFER "rRisks\tyour login, once, on h%d\n"
					"=1. h%d: package upgrade all offer=%d\n-libssl 1\n+libssl "
					"2\n-ssl 1\n+ssl 2\n"
					"Slibssl ssl\n%s",
				i, i, i,
				i == 7	? "-vim 1\n+vi 1\n!no way back"
				: i % 2 ? "-vim 1\n+vim 3\n!slow"
					: "-vim 2\n+vim 3\n!slow");

		assert_true(add(&c, text));
	}
	expect_text(&c, "Risks\tyour login, once\n"
			"[x] ssl, libssl  1 -> 2       security  300 hosts\n"
			"[x] vim          2 or 1 -> 3            299 hosts\n"
			"REMOVES\th7: vim 1\n"
			"Risks\tall hosts but h7: slow\n"
			"Risks\th7: no way back\n"
			"Reboots\tnone\n"
			"Adds\th7: vi 1\n");
}

static void restarts_share_one_line(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	add(&c, UPGRADE RESTARTS "cron db");
	add(&c, OFFER "=1. b: package upgrade all\n" RESTARTS "cron\n=2. b: reboot host if-needed");
	expect_text(&c, "[x] P-1  a title  a\n"
			"[x] P-2  a title  b\n"
			"Reboots\tb: if the updates ask for it\n"
			"Restarts\tcron on a, b; db on a; packages may restart more\n");
}

static void a_warning_names_the_updates_that_it_is_about(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	add(&c, UPDATE("/x", "team/x:1", "team/x:2") "!load\n!root\n!big\n-team/x:1\n+db:9");
	add(&c, UPDATE("/y", "y", "y:latest") "!load\n!root");
	add(&c, UPGRADE "!load");
	expect_text(&c, "Risks\tload\n"
			"[x] x    1 -> 2                 image  a\n"
			"[x] y    a new build of latest  image  a\n"
			"[x] P-3  a title                       a\n"
			"Risks\tall images: root\n"
			"Risks\tx on a: big\n"
			"Reboots\tnone\n"
			"Adds\tx on a: db:9\n");
}

#define STOPS "rRisks\tthe reboot: it interrupts\n"

static void a_reboot_alone_has_a_row(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	add(&c, OFFER STOPS "rRollback\tNO WAY BACK\n=1. a: reboot host if-needed\n!guests\n!root");
	add(&c, OFFER STOPS "rRollback\tNO WAY BACK\n=1. b: reboot host if-needed");
	add(&c, OFFER STOPS
		"rRollback\tthe reboot: NO WAY BACK\nrRollback\tall packages: lost\n"
		"=1. d: package upgrade all\n-vim 1\n+vim 2\n=2. d: reboot host if-needed");
	add(&c, UPDATE("/x", "x:1", "x:2") "rAlready\ta compose: down\n!root");
	expect_text(&c, "[x] vim     1 -> 2                            d\n"
			"[x] x       1 -> 2                     image  a\n"
			"[x] reboot  to finish earlier updates         a, b\n"
			"Risks\ta, b, d: the reboot: it interrupts\n"
			"Risks\ta, b, d: the reboot: NO WAY BACK\n"
			"Risks\treboot on a: guests\n"
			"Risks\ta: root\n"
			"Risks\td: lost\n"
			"Risks\tx on a: compose: down\n"
			"Reboots\ta, b, d: if the updates ask for it\n");
}

/* A host that ignores the exception must not look as if it had obeyed. */
static void a_row_is_ticked_if_the_review_upgrades_it(void **state)
{
	CLEANUP(condensed_finish) struct condensed c = {0};

	(void)state;
	add(&c, UPGRADE "-curl 1\n+curl 2\nLcurl\nLvim");
	expect_text(&c, "[ ] curl          a\n"
			"[x] curl  1 -> 2  a\n"
			"[ ] vim           a\n"
			"Reboots\tnone\n");
}

static void only_routine_updates_are_condensed(void **state)
{
	static const char *const others[] = {UPGRADE "=2. a: command run /bin/sh",
		UPGRADE "=2. a: reboot host now", UPGRADE "=2. b: reboot host if-needed",
		UPGRADE "=Rollback of 1. a: reboot host if-needed",
		UPGRADE "=2. ops repo: policy.yml", UPGRADE " hidden data",
		"kReason\tluna says:\n=1. a: package upgrade all",
		OFFER "=1. a: package upgrade all version=1", UPDATE("/x", "app:1", "evil/app:1"),
		UPDATE("/x", "app:1", "app:2,db:2"), UPDATE("/x files=/tmp/f", "app:1", "app:2"),
		UPDATE("/x from=app:1 to=app:2", "app:1", "evil:2")};

	(void)state;
	for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
		CLEANUP(condensed_finish) struct condensed c = {0};

		assert_false(add(&c, others[i]));
		expect_text(&c, "[x] P-1  a title  \n");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(three_hundred_hosts_share_their_lines),
		cmocka_unit_test(restarts_share_one_line),
		cmocka_unit_test(a_warning_names_the_updates_that_it_is_about),
		cmocka_unit_test(a_reboot_alone_has_a_row),
		cmocka_unit_test(a_row_is_ticked_if_the_review_upgrades_it),
		cmocka_unit_test(only_routine_updates_are_condensed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
