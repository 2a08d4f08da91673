#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/notify/deliver/payload.h"
#include "server/notify/deliver/secret_file.h"
#include "io/http.h"

static struct doc *message(const char *text)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "id", "abc\nBcc: eve");
	doc_set_str(d, "state", "crit");
	doc_set_str(d, "title", text);
	doc_set_str(d, "text", text);
	return d;
}

/* Takes the message. Heap. */
static char *body(enum channel_type type, struct doc *m)
{
	char url[] = "https://example.org/topic", *text;
	struct http_request r;

	payload_http(&r, &(struct payload_spec){
				 .type = type, .to = &(struct endpoint){.url = url}, .message = m});
	assert_true(strs_has(&r.headers, "X-Opsdeck-Id: abc"));
	text = r.body;
	r.body = NULL;
	http_request_finish(&r);
	doc_free(m);
	return text;
}

/* Takes the text. */
static void expect(char *text, const char *wanted, const char *unwanted)
{
	if (!strstr(text, wanted) || strstr(text, unwanted))
		fail_msg("expected \"%s\" but not \"%s\" in: %s", wanted, unwanted, text);
	free(text);
}

static void text_mentions_no_one(void **state)
{
	(void)state;
	expect(body(CHANNEL_DISCORD, message("@everyone ```x")),
		"\"allowed_mentions\":{\"parse\":[]}", "```x");
	expect(body(CHANNEL_SLACK, message("<!channel>")), "&lt;!channel&gt;", "<!");
	expect(body(CHANNEL_SLACK, message("@all")), "all", "@all");
}

static void text_adds_no_mail_header(void **state)
{
	static const char *const cases[][3] = {
		{"x\nBcc: eve", "Subject: x<U+000A>Bcc: eve\n", "\nBcc"},
		{"x\rBcc: eve", "Message-ID: <abc@", "\r"},
		{"=?UTF-8?Q?=0ABcc:?=", "Subject: =?UTF-8?B?", "?Q?"},
		{"caf\xc3\xa9", "Subject: =?UTF-8?B?Y2Fmw6k=?=\n", "\xc3"},
	};
	struct strs to = {0};

	(void)state;
	strs_add(&to, "root");
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct doc *m = message(cases[i][0]);

		doc_set_str(m, "text", "caf\xc3\xa9");
		expect(payload_mail(m, &to, NULL), cases[i][1], cases[i][2]);
		doc_free(m);
	}
	strs_finish(&to);
}

static void text_is_cut_between_characters(void **state)
{
	struct buf text = {0};

	(void)state;
	while (text.len < 20000)
		buf_adds(&text, "\xe2\x82\xac\xc3\xa4&");
	for (enum channel_type type = 0; type < CHANNEL_JSON; type++) {
		char *json = body(type, message(text.data));
		const struct doc *part;
		struct doc *d;

		assert_int_equal(json_read(&d, json, strlen(json), "body", NULL), 0);
		part = type == CHANNEL_DISCORD ? doc_at(doc_get(d, "embeds"), 0) : d;
		for (size_t i = 0; i < doc_len(part); i++)
			assert_true(doc_str_len(doc_value(part, i)) <=
				    (str_eq(doc_key(part, i), "title") ? 256u : 4000u));
		expect(json, "...", "\xef\xbf\xbd");
		doc_free(d);
	}
	buf_finish(&text);
}

static void a_silent_message_rings_no_phone(void **state)
{
	struct doc *m = message("x");

	(void)state;
	expect(body(CHANNEL_NTFY, doc_copy(m)), "\"priority\":5,\"topic\":\"topic\"", "markdown");
	expect(body(CHANNEL_DISCORD, doc_copy(m)), "embeds", "flags");
	doc_set_bool(m, "silent", true);
	expect(body(CHANNEL_NTFY, doc_copy(m)), "\"priority\":2", "markdown");
	expect(body(CHANNEL_DISCORD, m), "\"flags\":4096", "content");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(text_mentions_no_one),
		cmocka_unit_test(text_adds_no_mail_header),
		cmocka_unit_test(text_is_cut_between_characters),
		cmocka_unit_test(a_silent_message_rings_no_phone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
