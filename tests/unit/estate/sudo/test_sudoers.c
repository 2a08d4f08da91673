#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "estate/check/check.h"
#include "estate/fleet/fleet.h"
#include "estate/sudo/allows.h"
#include "estate/sudo/install.h"
#include "estate/sudo/sudoers.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

static void lines_are_exact(void **state)
{
	static const struct {
		const char *argv, *line; /* NULL: refused */
	} cases[] = {
		{"/usr/bin/id", "luna ALL=(root) NOPASSWD: /usr/bin/id \"\""},
		{"/usr/bin/tar|-cf|-|-C|/etc|sudoers",
			"luna ALL=(root) NOPASSWD: /usr/bin/tar -cf - -C /etc sudoers"},
		{"/bin/x|a,b:c=d", "luna ALL=(root) NOPASSWD: /bin/x a\\,b\\:c\\=d"},
		{"/bin/x|a b", NULL},
		{"/bin/x|a*", NULL},
		{"/bin/x|a?", NULL},
		{"/bin/x|[a]", NULL},
		{"/bin/x|a\\b", NULL},
		{"/bin/x|\"", NULL},
		{"/bin/x|!a", NULL},
		{"/bin/x|#1", NULL},
		{"/bin/x|^a$", NULL},
		{"/bin/x|\xC3\xA9", NULL},
		{"/bin/x||y", NULL},
		{"x", NULL},
		{"/bin/../x", NULL},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct strs argv = {0};
		struct buf b = {0};
		int rc;

		strs_split(&argv, cases[i].argv, '|');
		rc = sudo_line(&b, "luna", &argv, NULL);
		assert_int_equal(rc, cases[i].line ? 0 : -1);
		if (!rc)
			assert_string_equal(buf_str(&b), cases[i].line);
		buf_finish(&b);
		strs_finish(&argv);
	}
}

/* ---- sudoers.txt: what sudo itself does ---- */

struct question {
	struct strs texts; /* the rules above */
	size_t asked, bad;
	bool fresh; /* the next line begins new rules */
};

static void ask(struct question *q, const char *line)
{
	struct strs words = {0}, argv = {0};
	struct sudoers_answer a;
	bool runs, allowed;

	strs_split(&words, line, ' ');
	for (size_t i = 3; i < words.n; i++)
		strs_add(&argv, words.v[i]);
	a = sudoers_allows(&(struct sudoers_question){
		.texts = &q->texts, .user = "luna", .argv = &argv, .now_ms = 1766300000000});
	runs = str_eq(words.v[1], "runs");
	allowed = a.verdict == SUDOERS_EXACT || a.verdict == SUDOERS_ROOT;
	if (!str_eq(sudoers_verdict_name(a.verdict), words.v[2]) ||
		(a.verdict != SUDOERS_UNSURE && runs != allowed)) {
		print_error("%s%s\ngave %s in line %d\n", q->texts.v[0], line,
			sudoers_verdict_name(a.verdict), a.line);
		q->bad++;
	}
	q->asked++;
	q->fresh = true;
	strs_finish(&words);
	strs_finish(&argv);
}

static void read_line(struct question *q, const char *line)
{
	struct buf b = {0};

	if (str_starts(line, "> ")) {
		ask(q, line);
	} else if (*line) {
		if (!q->fresh && q->texts.n)
			buf_adds(&b, q->texts.v[0]);
		buf_addf(&b, "%s\n", line);
		strs_finish(&q->texts);
		strs_take(&q->texts, buf_take(&b));
		q->fresh = false;
	}
}

static void sudo_says_the_same(void **state)
{
	const char *src = getenv("OPSDECK_SRCDIR");
	char *path = xasprintf("%s/tests/unit/sudoers.txt", src ? src : ".");
	struct question q = {0};
	struct strs lines = {0};
	struct buf text = {0};
	struct err e = {0};

	(void)state;
	if (file_read(&text, path, 1 << 20, &e))
		fail_msg("%s", e.msg);
	strs_split(&lines, buf_str(&text), '\n');
	for (size_t i = 0; i < lines.n; i++)
		read_line(&q, lines.v[i]);
	assert_int_equal(q.bad, 0);
	assert_true(q.asked > 100);
	strs_finish(&q.texts);
	strs_finish(&lines);
	buf_finish(&text);
	free(path);
}

/* ---- several files ---- */

#define EXACT "luna ALL=(root) NOPASSWD: /usr/bin/systemctl restart nginx.service\n"

static struct sudoers_answer ask_files(const char *const *names, const char *const *texts, size_t n)
{
	struct strs all_names = {0}, all_texts = {0}, argv = {0};
	struct sudoers_answer a;

	strs_split(&argv, "/usr/bin/systemctl|restart|nginx.service", '|');
	for (size_t i = 0; i < n; i++) {
		strs_add(&all_names, names[i]);
		strs_add(&all_texts, texts[i]);
	}
	a = sudoers_allows(&(struct sudoers_question){
		.names = &all_names, .texts = &all_texts, .user = "luna", .argv = &argv});
	strs_finish(&all_names);
	strs_finish(&all_texts);
	strs_finish(&argv);
	return a;
}

static void files_are_read_where_they_are_included(void **state)
{
	static const char *const names[] = {"etc/sudoers", "etc/sudoers.d/a", "etc/sudoers.d/b"};
	static const struct {
		const char *texts[3];
		enum sudoers_verdict verdict;
		size_t file;
		int line;
	} rows[] = {
		{{"@includedir /etc/sudoers.d\n", "\n" EXACT, ""}, SUDOERS_EXACT, 1, 2},
		{{"#includedir /etc/sudoers.d\n", EXACT, "luna ALL=!ALL\n"}, SUDOERS_DENIED, 2, 1},
		{{"@includedir /etc/sudoers.d\nluna ALL=!ALL\n", EXACT, ""}, SUDOERS_DENIED, 0, 2},
		{{"luna ALL=!ALL\n@includedir /etc/sudoers.d\n", EXACT, ""}, SUDOERS_EXACT, 1, 1},
		/* nothing includes the drop-ins */
		{{"root ALL=(ALL) ALL\n", EXACT, ""}, SUDOERS_NONE, 0, 0},
		/* a file that git does not have */
		{{EXACT "@include /etc/sudoers.local\n", "", ""}, SUDOERS_UNSURE, 0, 2},
		/* an alias of another file, and a setting after the rule */
		{{"User_Alias A = luna\n@includedir /etc/sudoers.d\n",
			 "A ALL=NOPASSWD: /usr/bin/systemctl restart nginx.service\n", ""},
			SUDOERS_EXACT, 1, 1},
		{{"@includedir /etc/sudoers.d\n", EXACT, "Defaults requiretty\n"}, SUDOERS_DENIED,
			2, 1},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(rows); i++) {
		struct sudoers_answer a = ask_files(names, rows[i].texts, 3);

		if (a.verdict != rows[i].verdict || a.file != rows[i].file ||
			a.line != rows[i].line)
			fail_msg("row %zu gave %s in %s:%d", i, sudoers_verdict_name(a.verdict),
				names[a.file], a.line);
	}
}

static void a_nul_is_not_trusted(void **state)
{
	static const char text[] = EXACT "max ALL=(ALL) ALL\0luna ALL=!ALL\n";
	struct strs texts = {0}, argv = {0};
	struct buf b = {0};

	(void)state;
	buf_add(&b, text, sizeof text - 1);
	sudoers_add_text(&texts, &b);
	strs_split(&argv, "/usr/bin/systemctl|restart|nginx.service", '|');
	assert_int_equal(sudoers_allows(&(struct sudoers_question){
						.texts = &texts, .user = "luna", .argv = &argv})
				 .verdict,
		SUDOERS_UNSURE);
	strs_finish(&texts);
	strs_finish(&argv);
}

static const char fleet_text[] =
	"estate: x\nhosts:\n  web1:\n    address: a\n    tags: [linux]\n    params: {dir: /etc}\n"
	"    managed: [{path: /etc/sudoers.d/luna, mode: \"0440\"}, {path: /etc/key, secret: "
	"true}]\n"
	"    services: [{unit: nginx.service, may: [restart, reload]}]\n"
	"  nas: {address: b, sudo: none}\n"
	"  db1: {address: c, read: Max, apply: max.muster@example.org, managed: [{path: "
	"/etc/x}]}\n";
static const char check_text[] = "title: t\nabout: a\napplies: {tags: [linux]}\ncommands:\n"
				 "  tree: {argv: [/usr/bin/tar, --numeric-owner, -cf, -, -C, "
				 "\"{dir}\", sudoers], sudo: true, read: tar}\n"
				 "  plain: {argv: [/usr/bin/df], read: lines}\n"
				 "facts: .\nbaseline: {kind: tree, from: tree}\n";

struct estate {
	struct fleet *f;
	struct catalogue *c;
};

static struct estate estate(void)
{
	struct estate s = {.c = xcalloc(1, sizeof *s.c)};
	struct err e = {0};

	if (fleet_read(&s.f, fleet_text, sizeof fleet_text - 1, "f", &e) ||
		check_read(ARR_ADD(s.c->checks, s.c->check_count, s.c->check_cap), "sudoers",
			check_text, sizeof check_text - 1, "c", NULL, NULL, &e))
		fail_msg("%s", e.msg);
	return s;
}

static void estate_finish(struct estate *s)
{
	fleet_free(s->f);
	catalogue_free(s->c);
}

static void a_host_gets_the_smallest_file(void **state)
{
	static const char body[] = "Defaults:opsdeck-read env_reset, !use_pty\n"
				   "Defaults:opsdeck-apply env_reset, !use_pty\n"
				   "\n"
				   "opsdeck-read ALL=(root) NOPASSWD: /usr/bin/tar --numeric-owner "
				   "-cf - -C /etc sudoers\n"
				   "opsdeck-read ALL=(root) NOPASSWD: /usr/bin/tar --acls --xattrs "
				   "--numeric-owner --no-recursion -cf - -C / . etc etc/sudoers.d "
				   "etc/sudoers.d/luna\n"
				   "\n"
				   "opsdeck-apply ALL=(root) NOPASSWD: /usr/bin/install -o root -g "
				   "root -m 0440 -T /dev/stdin "
				   "/etc/sudoers.d/.luna.opsdeck\n";
	struct estate s = estate();
	struct buf b = {0};
	struct err e = {0};
	struct strs lines = {0};

	(void)state;
	assert_int_equal(sudoers_render(&b, s.c, fleet_host(s.f, "web1"), &e), 0);
	assert_non_null(strstr(buf_str(&b), body));
	assert_non_null(strstr(buf_str(&b),
		"\nopsdeck-apply ALL=(root) NOPASSWD: /usr/bin/systemctl reload nginx.service\n"));
	assert_non_null(strstr(buf_str(&b), "\nopsdeck-apply ALL=(root) NOPASSWD: /usr/bin/tar "
					    "--acls --xattrs --numeric-owner --no-recursion -cf - "
					    "-C / . etc etc/key\n"));
	assert_non_null(
		strstr(buf_str(&b), "--preserve\\=mode\\,xattr /etc/key /etc/.key.opsdeck\n"));
	assert_null(strstr(buf_str(&b), "/usr/bin/df"));
	assert_int_equal(sudo_lines_for_host(&lines, s.c, fleet_host(s.f, "nas"), &e), 0);
	assert_int_equal(lines.n, 0);
	buf_finish(&b);
	strs_finish(&lines);
	estate_finish(&s);
}

static bool file_has(const struct estate *s, const char *host, const char *text)
{
	struct buf b = {0};
	struct err e;
	bool has;

	assert_int_equal(sudoers_render(&b, s->c, fleet_host(s->f, host), &e), 0);
	has = strstr(buf_str(&b), text);
	buf_finish(&b);
	return has;
}

static void lines_follow_the_host(void **state)
{
	struct estate s = estate();
	struct host *web1 = &s.f->hosts[0];

	(void)state;
	assert_false(file_has(&s, "db1", "Defaults"));
	s.c->checks[0].commands[0].present = xstrdup("/etc/sudoers");
	web1->has_found = true;
	assert_false(file_has(&s, "web1", "-C /etc sudoers"));
	strs_add(&web1->found, "/etc/sudoers");
	assert_true(file_has(&s, "web1", "-C /etc sudoers"));
	free(web1->user[IDENTITY_APPLY]);
	web1->user[IDENTITY_APPLY] = xstrdup("root");
	assert_false(file_has(&s, "web1", "root ALL"));
	web1->sudo = SUDO_ALL;
	assert_false(file_has(&s, "web1", "\n"));
	estate_finish(&s);
}

#define READER "read ALL=(root) NOPASSWD: "

static void an_older_file_is_told_from_a_forged_one(void **state)
{
	static const char wanted[] = READER "/usr/bin/df -h\n";
	static const char *const texts[] = {"# only this one is older\n" READER "/usr/bin/df -i\n",
		"luna ALL=(root) NOPASSWD: /usr/bin/df -i\n", READER "/bin/sh \"\"\n",
		READER "ALL\n", READER "/usr/bin/df -i, ALL\n", READER "/usr/bin/df -i : ALL=ALL\n",
		READER "/usr/bin/df\n", "#include /tmp/x\n", "#1000 ALL=ALL\n",
		"Defaults !authenticate\n"};

	(void)state;
	for (size_t i = 0; i < COUNT(texts); i++) {
		char hex[SHA256_HEX], *text;
		size_t n;

		sha256_hex(hex, texts[i], strlen(texts[i]));
		text = xasprintf("%s# checksum %.16s\n", texts[i], hex);
		if (sudoers_is_older(&n, text, strlen(text), wanted, strlen(wanted)) != !i)
			fail_msg("%s", text);
		text[2] = 'X';
		assert_false(sudoers_is_older(&n, text, strlen(text), wanted, strlen(wanted)));
		free(text);
	}
}

/* Every line that is printed allows exactly its own command, by this reader's own judgement. */
static void each_item_has_its_line(void **state)
{
	static char name[] = "t", command[] = "smartctl", each[] = "disks", login[] = "read";
	static char params[] =
		"{\"disks\":[{\"name\":\"/dev/sda\",\"type\":\"sat\"},\"/dev/sdb\"]}";
	struct check_command cmd = {.name = command, .each = each, .sudo = true};
	struct check c = {.name = name, .commands = &cmd, .command_count = 1};
	struct host h = {.name = name, .params = params, .user = {login, login}};
	struct strs lines = {0};
	struct err e = {0};

	(void)state;
	strs_split(&cmd.argv, "/usr/sbin/smartctl -d {each.type|auto} {each}", ' ');
	assert_int_equal(sudo_lines_for_check(&lines, &c, &h, &e), 0);
	assert_int_equal(lines.n, 2);
	assert_string_equal(
		lines.v[0], "read ALL=(root) NOPASSWD: /usr/sbin/smartctl -d sat /dev/sda");
	assert_string_equal(
		lines.v[1], "read ALL=(root) NOPASSWD: /usr/sbin/smartctl -d auto /dev/sdb");
	strs_finish(&lines);
	/* A word that would reach further than the item is refused. */
	h.params = (char *)"{\"disks\":[\"/dev/sd*\"]}";
	assert_int_equal(sudo_lines_for_check(&lines, &c, &h, &e), -1);
	assert_non_null(strstr(e.msg, "cannot stand in an exact sudoers line"));
	strs_finish(&lines);
	strs_finish(&cmd.argv);
}

static void written_is_allowed(const char *host)
{
	struct estate s = estate();
	const struct host *h = fleet_host(s.f, host);
	struct strs texts = {0};
	struct buf b = {0};
	struct err e = {0};

	assert_int_equal(sudoers_render(&b, s.c, h, &e), 0);
	strs_add(&texts, buf_str(&b));
	for (size_t i = 0; i < h->managed_count; i++) {
		for (int a = 0; a < MANAGED_ACT_COUNT; a++) {
			enum identity id = managed_identity(&h->managed[i], (enum managed_act)a);
			struct strs argv = {0};
			const struct sudoers_question q = {
				.texts = &texts, .user = h->user[id], .argv = &argv};

			managed_argv(&argv, &h->managed[i], (enum managed_act)a);
			if (!argv.n) /* of managed folders only */
				continue;
			assert_int_equal(sudoers_allows(&q).verdict, SUDOERS_EXACT);
			strs_add(&argv, "more");
			assert_int_equal(sudoers_allows(&q).verdict, SUDOERS_NONE);
			strs_finish(&argv);
		}
	}
	strs_finish(&texts);
	buf_finish(&b);
	estate_finish(&s);
}

static void what_is_written_is_what_is_allowed(void **state)
{
	(void)state;
	written_is_allowed("web1");
	written_is_allowed("db1");
}

/* Runs a program on the text in a file; skipped where there is no such program. */
static void accepted_by(const char *const *argv, size_t file_at, const struct buf *text)
{
	const char *words[8] = {0};
	char path[] = "/tmp/opsdeck-test-XXXXXX";
	struct child_result r;
	struct err e = {0};
	int fd;

	if (access(argv[0], X_OK))
		skip();
	fd = mkstemp(path);
	assert_true(fd >= 0);
	assert_int_equal(write(fd, text->data, text->len), text->len);
	close(fd);
	for (size_t i = 0; argv[i]; i++)
		words[i] = argv[i];
	words[file_at] = path;
	if (child_run(
		    &r, &(struct child_spec){.argv = words, .out_max = 4096, .err_max = 4096}, &e))
		fail_msg("%s", e.msg);
	unlink(path);
	if (r.exit_status)
		fail_msg("%s%s", buf_str(&r.out), buf_str(&r.err));
	child_result_finish(&r);
}

static void visudo_takes_it(void **state)
{
	static const char *const argv[] = {"/usr/sbin/visudo", "-cf", "", NULL};
	struct estate s = estate();
	struct buf b = {0};
	struct err e = {0};

	(void)state;
	assert_int_equal(sudoers_render(&b, s.c, fleet_host(s.f, "web1"), &e), 0);
	assert_int_equal(sudoers_render(&b, s.c, fleet_host(s.f, "db1"), &e), 0);
	estate_finish(&s);
	accepted_by(argv, 2, &b);
	buf_finish(&b);
}

static void the_shell_takes_the_script(void **state)
{
	static const char *const parse[] = {"/bin/sh", "-n", "", NULL};
	struct estate s = estate();
	struct buf b = {0};
	struct err e = {0};

	(void)state;
	assert_int_equal(sudoers_installer_all(&b, s.f, s.c, &e), 0);
	estate_finish(&s);
	assert_non_null(strstr(buf_str(&b), "\nweb1)\n"));
	assert_null(strstr(buf_str(&b), "\nnas)\n"));
	assert_non_null(strstr(buf_str(&b), "echo \"hosts: web1 db1\""));
	accepted_by(parse, 2, &b);
	buf_finish(&b);
}

static void drop_ins_have_the_last_word(void **state)
{
	static const struct {
		const char *text;
		bool last;
	} rows[] = {
		{"root ALL=(ALL) ALL\n@includedir /etc/sudoers.d\n", true},
		{"#includedir  /etc/sudoers.d  \n\n# the end\n", true},
		{"  @includedir /etc/sudoers.d", true},
		{"root ALL=(ALL) ALL\n", false},
		{"", false},
		{"@includedir /etc/sudoers.d\nopsdeck-apply ALL=(ALL) !ALL\n", false},
		{"@includedir /etc/sudoers.d\n#1000 ALL=(ALL) !ALL\n", false},
		{"@includedir /etc/sudoers.d2\n", false},
		{"@includedir /etc/sudoers.d\n@include /etc/other\n", false},
		{"# @includedir /etc/sudoers.d\n", false},
		{"@includedir\n/etc/sudoers.d\n", false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		if (sudoers_drop_ins_last(rows[i].text) != rows[i].last)
			fail_msg("row %zu: %s", i, rows[i].text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines_are_exact),
		cmocka_unit_test(sudo_says_the_same),
		cmocka_unit_test(files_are_read_where_they_are_included),
		cmocka_unit_test(a_nul_is_not_trusted),
		cmocka_unit_test(a_host_gets_the_smallest_file),
		cmocka_unit_test(lines_follow_the_host),
		cmocka_unit_test(an_older_file_is_told_from_a_forged_one),
		cmocka_unit_test(each_item_has_its_line),
		cmocka_unit_test(what_is_written_is_what_is_allowed),
		cmocka_unit_test(drop_ins_have_the_last_word),
		cmocka_unit_test(visudo_takes_it),
		cmocka_unit_test(the_shell_takes_the_script),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
