#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/state/core.h"
#include "config/runbook.h"
#include "server/repo/commit.h"
#include "store/read.h"
#include "store/write.h"
#include "tests/unit/scratch.h"

static const char text[] = "- [x] Done.\n- [ ] Start `it`:\n\n```sh\na\nb\n```\n\n"
			   "- [ ] On the bastion:\n\n```\ngit pull\n```\n\n"
			   "- [ ] See the runbooks of `zpool` and `lvm`, then run `df`.\n\n"
			   "[one](sshd.md), [two](https://example.org/x.md)\n";

static void steps_and_links_are_found(void **state)
{
	struct runbook r;
	struct err e;

	(void)state;
	assert_int_equal(runbook_read(&r, "disk", text, &e), 0);
	assert_int_equal(r.entry_count, 5);
	assert_string_equal(r.entries[0].step, "1. Start it:");
	assert_string_equal(r.entries[0].commands, "a\nb");
	assert_null(r.entries[1].commands);
	assert_string_equal(r.entries[2].link, "zpool");
	assert_string_equal(r.entries[3].link, "lvm");
	assert_null(r.entries[3].step);
	assert_string_equal(r.entries[4].link, "sshd");
	runbook_finish(&r);
}

static const char foreign[] =
	"---\ntitle: x\n---\n# Swap\n\n"
	"3. Stop it.\n\n   It takes a while.\n\n   ```sh\n   systemctl restart a\n   ```\n"
	"4. Look:\n   ```console\n   $ df DISK \\\n     | head\n   output\n   ```\n\n"
	"```yaml\na: b\n```\n\n```bash\nX=1; echo $HOME <new-name>\n```\n\n"
	"[a](./b.md#c) [a](../up%20here.md) [a](../../README.md) [a](/x.md)\n";

static void other_peoples_runbooks_work(void **state)
{
	struct runbook r;
	struct err e;

	(void)state;
	assert_int_equal(runbook_read(&r, "storage/swap", foreign, &e), 0);
	assert_int_equal(r.markdown.lines[0].block, MARKDOWN_HEADING);
	assert_string_equal(r.markdown.lines[0].spans[0].text, "Swap");
	assert_int_equal(r.entry_count, 5);
	assert_string_equal(r.entries[0].step, "3. Stop it.");
	assert_string_equal(r.entries[0].commands, "systemctl restart a");
	assert_false(r.entries[0].is_script);
	assert_string_equal(r.entries[1].commands, "df DISK \\\n  | head");
	assert_true(r.entries[1].is_script);
	assert_null(r.entries[2].step);
	assert_true(r.entries[2].is_script);
	assert_string_equal(r.entries[3].link, "storage/b");
	assert_string_equal(r.entries[4].link, "up here");
	runbook_finish(&r);
}

static void only_placeholders_may_differ(void **state)
{
	static const struct {
		const char *script;
		bool fits;
	} cases[] = {
		{"X=1; echo $HOME <new-name>", true},
		{"X=1; echo $HOME web1.example\n", true},
		{"df /dev/sda \\\n  | head", true},
		{"df DISK \\\n  | head", true},
		{"df a;id \\\n  | head", false},
		{"df a b \\\n  | head", false},
		{"df -x \\\n  | head", false},
		{"df  \\\n  | head", false},
		{"X=1; echo $HOME a; id", false},
		{"X=1; echo $HOME a\nid", false},
		{"X=1; echo $HOME $(id)", false},
		{"X=1; echo $PATH a", false},
		{"X=1", false},
		{"a: b", false},
	};

	(void)state;
	assert_null(
		runbook_placeholder("OUT=a; ls -AL $OUT ${OUT}", "OUT=a; ls -AL $OUT ${OUT} <b>"));
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (runbook_has_script(foreign, cases[i].script) != cases[i].fits)
			fail_msg("%s", cases[i].script);
}

static void commands_become_steps(void **state)
{
	static const struct {
		const char *commands, *result;
	} cases[] = {
		{"/x 'a | $b' c\"d e\" '' # no", "[\"/x\",\"a | $b\",\"cd e\",\"\"]"},
		{"\n/usr/bin/systemctl reload ssh", "\"unit\":\"ssh.service\",\"do\":\"reload\""},
		{"/x\n/bin/rm a && b", "line 2: & needs a shell"},
		{"/x \"$HOME\"", "$ needs a shell"},
		{"/x *", "* needs a shell"},
		{"/x 'a", "closing quote ' is missing"},
		{" \n# nothing", "write a command"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf got = {0};
		struct doc *steps;
		struct err e;

		if (runbook_steps(&steps, cases[i].commands, &(struct strs){0}, &e))
			buf_adds(&got, e.msg);
		else
			json_write(&got, steps);
		if (!strstr(buf_str(&got), cases[i].result))
			fail_msg("%s: %s", cases[i].commands, buf_str(&got));
		doc_free(steps);
		buf_finish(&got);
	}
}

static void checklist_must_be_steps(void **state)
{
	static const char *const lists[] = {
		"[\"1. Start it:\"]", "[\"1. Stop it:\"]", "[\"1. Start it:\", \"1. Start it:\"]"};
	struct server_core core = {0};
	char *dir = scratch_new();
	struct err e;

	(void)state;
	assert_int_equal(store_open(&core.store, dir, clock_system(), &e), 0);
	assert_int_equal(store_put_doc(core.store, "runbook", "r", text, strlen(text), &e), 0);
	assert_int_equal(reader_open(&core.reader, dir, &e), 0);
	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
		CLEANUP(strs_finish) struct strs ticked = {0};
		struct doc *d;

		assert_int_equal(json_read(&d, lists[i], strlen(lists[i]), "list", &e), 0);
		assert_true(doc_strs(&ticked, d));
		assert_int_equal(commit_check_ticked(&core, "r", &ticked, &e), i ? -1 : 0);
		assert_int_equal(commit_check_ticked(&core, NULL, &ticked, &e), -1);
		doc_free(d);
	}
	reader_close(core.reader);
	store_close(core.store);
	scratch_free(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(steps_and_links_are_found),
		cmocka_unit_test(other_peoples_runbooks_work),
		cmocka_unit_test(only_placeholders_may_differ),
		cmocka_unit_test(commands_become_steps),
		cmocka_unit_test(checklist_must_be_steps),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
