/* What a server that was taken over might ask for. None of it may reach ssh or sudo. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/codec/doc.h"
#include "cli/enrol/permit.h"
#include "config/proposal/job.h"
#include "config/proposal/review.h"

#define JOB(words) "job P-1-0-1 web1\nsalt 00\nstep " words "\nkind 00\ntimeout 30\n"

static void expect_refusal(
	const char *typed, const char *approved, const char *job, const char *message)
{
	CLEANUP(doc_freep) struct doc *args = doc_new_map(), *answer = NULL;
	struct doc *list = doc_new_list(), *entry = doc_new_map(), *route = doc_new_list(),
		   *hop = doc_new_map();
	CLEANUP(review_finish) struct review v = {0};
	struct permit_session *session = NULL;
	enum request request = REQUEST_APPROVE;
	char hash[SHA256_HEX];
	struct err e = {0};

	job_review_head(&v, false, 1, "web1", "unit reload a.service");
	answer = review_answer(&v, hash);
	doc_set_str(hop, "address", "a;id");
	doc_push(route, hop);
	doc_set_str(entry, "job", job);
	doc_set(entry, "route", route);
	doc_push(list, entry);
	doc_set(answer, "permit", list);
	doc_set_str(args, "typed", typed);
	doc_set_str(args, "review_hash", approved ? approved : hash);
	assert_int_equal(permit_answer(&session, &request, args, answer, &e), -1);
	permit_session_free(session);
	if (!strstr(e.msg, message))
		fail_msg("no \"%s\" in: %s", message, e.msg);
	assert_null(doc_get(args, "nonce"));
}

static void the_server_is_not_trusted(void **state)
{
	(void)state;
	expect_refusal("web1", NULL, JOB("unit reload a.service"), "that you did not agree to");
	expect_refusal("web1 as myself", "00", JOB("unit reload a.service"), "for another review");
	expect_refusal(
		"web1 as myself", NULL, JOB("unit stop a.service"), "that the review did not show");
	expect_refusal(
		"web1 as myself", NULL, JOB("unit reload a.service"), "invalid address or login");
}

static void no_login_where_no_permit_was_left(void **state)
{
	CLEANUP(doc_freep) struct doc *args = doc_new_map(), *answer = doc_new_map();
	struct permit_session *session = NULL;
	enum request request = REQUEST_APPROVE;
	struct doc *hosts = doc_new_list();
	struct err e = {0};

	(void)state;
	doc_push_str(hosts, "web1");
	doc_set(answer, "login", hosts);
	assert_int_equal(permit_answer(&session, &request, args, answer, &e), 0);
	permit_session_free(session);
	assert_int_equal(request, REQUEST_CONFIRM);
	assert_string_equal(doc_get_str(args, "error", ""),
		"the server asks for a test login that the approved change does not call for: do "
		"not trust this server");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_server_is_not_trusted),
		cmocka_unit_test(no_login_where_no_permit_was_left),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
