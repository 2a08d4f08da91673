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

static const char fleet_text[] =
	"estate: x\nhosts:\n  web1:\n    address: a\n    tags: [linux]\n    params: {dir: /etc}\n"
	"  nas: {address: b, sudo: none}\n"
	"  db1: {address: c, read: Max, apply: max.muster@example.org}\n";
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
	for (size_t i = 0; i < s.f->host_count; i++)
		s.f->hosts[i].boundary = xstrdup("");
	return s;
}

static void estate_finish(struct estate *s)
{
	fleet_free(s->f);
	catalogue_free(s->c);
}

static void an_unset_list_needs_no_root(void **state)
{
	static const char text[] =
		"title: t\nabout: a\napplies: everywhere\n"
		"params: {open: {type: list, help: h}, closed: {type: list, help: h}}\ncommands:\n"
		"  a: {each: open, argv: [/bin/ls, \"{each}\"], read: lines}\n"
		"  b: {each: closed, sudo: true, read: lines,\n"
		"    argv: [/usr/local/lib/opsdeck/opsdeck-as, max, /bin/ls, \"{each}\"]}\n"
		"facts: .\nbaseline: {kind: lines, from: .}\n";
	char open[] = "{\"open\":[\"/a\"]}", both[] = "{\"open\":[\"/a\"],\"closed\":[\"/b\"]}";
	struct estate s = estate();
	struct check *c = ARR_ADD(s.c->checks, s.c->check_count, s.c->check_cap);
	struct host nas = *fleet_host(s.f, "nas");
	struct err e = {0};

	(void)state;
	if (check_read(c, "two", text, sizeof text - 1, "c", NULL, NULL, &e))
		fail_msg("%s", e.msg);
	nas.params = open;
	assert_true(check_applies(c, &nas));
	assert_false(sudoers_installs(s.c, &nas));
	nas.params = both;
	assert_false(check_applies(c, &nas));
	estate_finish(&s);
}

static void a_host_gets_the_smallest_file(void **state)
{
	static const char body[] =
		"Defaults:opsdeck-read env_reset, !env_keep, !use_pty, secure_path="
		"\"/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin\"\n"
		"Defaults:opsdeck-apply env_reset, !env_keep, !use_pty, secure_path="
		"\"/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin\"\n"
		"\n"
		"opsdeck-read ALL=(root) NOPASSWD: /usr/bin/tar --numeric-owner "
		"-cf - -C /etc sudoers\n"
		"opsdeck-read ALL=(root) NOPASSWD: /usr/local/lib/opsdeck/opsdeck-host look\n"
		"\n"
		"opsdeck-apply ALL=(root) NOPASSWD: /usr/local/lib/opsdeck/opsdeck-host apply\n"
		"# checksum";
	struct estate s = estate();
	struct buf b = {0};
	struct err e = {0};
	struct strs lines = {0};

	(void)state;
	assert_int_equal(sudoers_render(&b, s.c, fleet_host(s.f, "web1"), &e), 0);
	assert_non_null(strstr(buf_str(&b), body));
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
	/* Any program of the operator could use these lines. */
	s.f->hosts[2].transport = TRANSPORT_LOCAL;
	assert_false(file_has(&s, "db1", "opsdeck-host"));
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
		cmocka_unit_test(an_unset_list_needs_no_root),
		cmocka_unit_test(a_host_gets_the_smallest_file),
		cmocka_unit_test(lines_follow_the_host),
		cmocka_unit_test(an_older_file_is_told_from_a_forged_one),
		cmocka_unit_test(each_item_has_its_line),
		cmocka_unit_test(drop_ins_have_the_last_word),
		cmocka_unit_test(visudo_takes_it),
		cmocka_unit_test(the_shell_takes_the_script),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
