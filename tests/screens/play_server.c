/*
 * A fake server for the golden screens: gives fixed answers to some requests, and ends with its
 * only client. Usage: play_server DIR SOCKET SCRIPT
 * For the script `tampered`, the text to approve is not the one of its hash.
 * For `late`, it answers nothing until the script has saved its first screen.
 */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/proposal/review.h"
#include "client/wire.h"
#include "store/read.h"
#include "store/write.h"

struct play {
	struct store *store;
	int fd;
	int64_t now_ms;
	bool tampered;
	bool sweeps; /* begin a sweep when asked, and neither end nor answer it */
};

static void must(int rc, const struct err *e)
{
	if (rc == 0)
		return;
	fprintf(stderr, "play_server: %s\n", e->msg);
	exit(1);
}

static struct doc *parsed(const char *json)
{
	struct doc *d = NULL;
	struct err e;

	if (json)
		must(json_read(&d, json, strlen(json), "row", &e), &e);
	return d ? d : doc_new_null();
}

static struct doc *hello(void)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "role", "operator");
	doc_set_str(d, "user", "max");
	return d;
}

static struct doc *review(struct play *p, const char *id)
{
	struct proposal_row row = {0};
	struct doc *d = doc_new_map();
	struct err e;

	must(store_get_proposal(p->store, id, &row, &e), &e);
	if (p->tampered)
		*strstr(row.review, "luna") = 'L';
	doc_set_str(d, "id", id);
	doc_set_str(d, "state", proposal_state_name(row.p.state));
	doc_set_str(d, "plan", row.p.plan);
	doc_set_str(d, "review_hash", row.shown);
	doc_set(d, "review", parsed(row.review));
	doc_set(d, "verdict", parsed(row.verdict));
	doc_set_str(d, "reason", row.reason);
	doc_set_str(d, "runbook", row.p.runbook);
	doc_set_int(d, "expires_ms", row.p.expires_ms);
	proposal_row_finish(&row);
	return d;
}

static void run_step(struct play *p, const char *id, const char *phase, const char *title)
{
	struct step_run r = {.phase = xstrdup(phase),
		.host = xstrdup("web1"),
		.title = xstrdup(title),
		.state = xstrdup("ok"),
		.started_ms = p->now_ms,
		.ended_ms = p->now_ms + 12,
		.output = xstrdup("")};
	struct err e;

	must(store_put_step_run(p->store, id, &r, &e), &e);
	free(r.phase);
	free(r.host);
	free(r.title);
	free(r.state);
	free(r.output);
}

static void move(struct play *p, const char *id, enum proposal_state from, enum proposal_state to)
{
	struct err e;

	must(store_set_proposal_state(p->store, id, from, to, NULL, &e), &e);
}

/* Write the states, steps and commit of an approved change into the store. */
static int approve(struct play *p, const struct doc *args, struct doc **out, struct err *e)
{
	const char *id = doc_get_str(args, "id", "");
	struct proposal_row row = {0};

	must(store_get_proposal(p->store, id, &row, e), e);
	if (!str_eq(doc_get_str(args, "plan", ""), row.p.plan) ||
		!str_eq(doc_get_str(args, "review_hash", ""), row.shown) ||
		!str_eq(doc_get_str(args, "typed", ""), "web1")) {
		proposal_row_finish(&row);
		return err_set(e, ERR_CONFLICT, "what was shown is not what was approved");
	}
	row.decision.by = xstrdup("max");
	row.decision.reason = xstrdup(doc_get_str(args, "reason", NULL));
	row.p.state = PROPOSAL_APPROVED;
	must(store_put_proposal(p->store, &row, e), e);
	proposal_row_finish(&row);
	move(p, id, PROPOSAL_APPROVED, PROPOSAL_APPLYING);
	run_step(p, id, "apply", "put /etc/sudoers.d/luna");
	move(p, id, PROPOSAL_APPLYING, PROPOSAL_APPLIED);
	run_step(p, id, "verify", "check sudoers on web1 is ok");
	move(p, id, PROPOSAL_APPLIED, PROPOSAL_VERIFIED);
	must(store_get_proposal(p->store, id, &row, e), e);
	row.p.state = PROPOSAL_COMMITTED;
	row.outcome.revertible = true;
	row.p.commit = xstrdup("014e889a1b2c3d4e5f60718293a4b5c6d7e8f901");
	must(store_put_proposal(p->store, &row, e), e);
	proposal_row_finish(&row);
	*out = doc_new_map();
	doc_set_str(*out, "state", "committed");
	return 0;
}

static struct doc *path_doc(const char *path, const char *old, const char *now)
{
	struct diff *diff = diff_new();
	struct doc *d = doc_new_map();

	diff_lines(diff, old, strlen(old), now, strlen(now), NULL);
	doc_set_str(d, "path", path);
	doc_set_str(d, "status", "changed");
	doc_set(d, "diff", diff_to_doc(diff));
	diff_free(diff);
	return d;
}

/* The review of one changed file: for incoming commits, or for an adoption. */
static struct doc *one_file(bool incoming)
{
	static const char old[] = "freeze: false\nexpires: 1h\n",
			  now[] = "freeze: false\nexpires: 7d\n";
	CLEANUP(review_finish) struct review v = {0};
	CLEANUP(diff_freep) struct diff *diff = diff_new();
	char hash[SHA256_HEX];
	struct doc *answer;

	review_add_key(&v, "Does", SAFE_ASCII,
		incoming ? "work from 77aa10b2 of main instead of 014e889a; 1 file differs"
			 : "commit what is on the hosts now as the reference, in 1 file");
	if (incoming) {
		review_add(&v, REVIEW_WARN,
			"HISTORY WAS REWRITTEN: the newest commit does not build on the accepted "
			"one");
	}
	diff_lines(diff, old, strlen(old), now, strlen(now), "policy.yml  changed");
	review_add_diff(&v, diff);
	review_add(&v, REVIEW_DETAIL, "Accepted\t014e889a1b2c3d4e5f60718293a4b5c6d7e8f901");
	review_add(&v, REVIEW_END, "(end of change: 1 file)");
	answer = review_answer(&v, hash);
	doc_set_int(answer, "files", 1);
	doc_set_bool(answer, "waits", true);
	return answer;
}

static struct doc *patch(void)
{
	struct doc *d = doc_new_map(), *list = doc_new_list();

	doc_push(list, path_doc("refs/media/files/compose.yml",
			       "services:\n  jellyfin:\n    image: jellyfin:10.8\n    user: media\n"
			       "    read_only: true\n    init: true\n    mem_limit: 2g\n",
			       "services:\n  jellyfin:\n    image: jellyfin:10.9\n    user: media\n"
			       "    read_only: true\n    init: true\n    # for transcoding\n    "
			       "mem_limit: 4g\n"));
	doc_set(d, "paths", list);
	return d;
}

static void stop_auto(struct play *p, struct err *e)
{
	static const char page[] = "stopped: ended by max";

	must(store_put_doc(p->store, "auto", "/etc/motd@web", page, sizeof page - 1, e), e);
	must(store_put_doc(p->store, "auto-stopped", "/etc/motd@web", page, sizeof page - 1, e), e);
	must(store_set(p->store, "auto_stopped", "ended by max (motd back)", e), e);
}

static int answer(
	struct play *p, const char *name, const struct doc *args, struct doc **out, struct err *e)
{
	*out = NULL;
	if (str_eq(name, "hello"))
		*out = hello();
	else if (str_eq(name, "review"))
		*out = review(p, doc_get_str(args, "id", ""));
	else if (str_eq(name, "approve"))
		return approve(p, args, out, e);
	else if (str_eq(name, "incoming"))
		*out = one_file(true);
	else if (str_eq(name, "logs"))
		*out = parsed(
			"{\"parts\": [{\"name\": \"nginx.service\", \"omitted\": 198, "
			"\"lines\": [\"jellyfin: starting\", \"jellyfin: out of memory\"]}]}");
	else if (str_eq(name, "patch"))
		*out = patch();
	else if (str_eq(name, "review-adopt"))
		*out = one_file(false);
	else if (str_eq(name, "reject"))
		move(p, doc_get_str(args, "id", ""), PROPOSAL_PROPOSED, PROPOSAL_REJECTED);
	else if (str_eq(name, "stop-auto"))
		stop_auto(p, e);
	else if (str_eq(name, "freeze"))
		must(store_set(p->store, "frozen",
			     doc_get_bool(args, "off", false) ? NULL : "max stopped all changes",
			     e),
			e);
	else if (!str_eq(name, "subscribe") && !str_eq(name, "accept") && !str_eq(name, "adopt"))
		return err_set(e, ERR_REFUSED, "this server only plays");
	return 0;
}

static void handle(struct play *p, const char *line, size_t n)
{
	struct doc *d = NULL, *result = NULL;
	struct buf out = {0};
	struct err e = {0};
	const char *name;
	int64_t id;

	must(json_read(&d, line, n, "request", &e), &e);
	id = doc_get_int(d, "id", 0);
	name = doc_get_str(d, "request", "");
	if (p->sweeps && str_eq(name, "sweep"))
		must(store_sweep_start(p->store, 31, &e), &e);
	else if (answer(p, name, doc_get(d, "args"), &result, &e) < 0)
		wire_put_error(&out, id, &e);
	else
		wire_put_answer(&out, id, result);
	if (send(p->fd, out.data, out.len, MSG_NOSIGNAL) < 0)
		exit(0);
	buf_finish(&out);
	doc_free(result);
	doc_free(d);
}

static void serve(struct play *p)
{
	struct wire_in in = {0};
	char bytes[4096];
	const char *line;
	struct err e;
	ssize_t n;
	size_t len;

	while ((n = read(p->fd, bytes, sizeof bytes)) > 0) {
		wire_feed(&in, bytes, (size_t)n);
		while (wire_line(&in, &line, &len, &e) > 0)
			handle(p, line, len);
	}
	wire_in_finish(&in);
}

/* Called before the fork, so that a client can connect at once. */
static int listen_at(const char *path)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);

	snprintf(at.sun_path, sizeof at.sun_path, "%s", path);
	unlink(path);
	if (fd < 0 || bind(fd, (struct sockaddr *)&at, sizeof at) < 0 || listen(fd, 1) < 0) {
		perror("play_server");
		exit(1);
	}
	return fd;
}

static void wait_for_screen(const char *store)
{
	char *path = xasprintf("%s/../review-waiting.screen", store);

	while (access(store, F_OK) == 0 && access(path, F_OK) < 0)
		usleep(10000);
	free(path);
}

int main(int argc, char **argv)
{
	struct play p = {0};
	struct clock clock;
	struct err e;
	int fd, ready[2];
	char byte;

	if (argc != 4 || !time_parse("2026-11-22T12:02:00Z", &p.now_ms))
		return 2;
	p.tampered = str_eq(argv[3], "tampered");
	p.sweeps = str_eq(argv[3], "gallery") || str_eq(argv[3], "late");
	fd = listen_at(argv[2]);
	if (pipe(ready))
		return 1;
	if (fork() > 0) { /* the cockpit must not start while the store is being opened */
		close(ready[1]);
		return read(ready[0], &byte, 1) != 0;
	}
	alarm(600); /* never outlive the test */
	clock = clock_frozen(&p.now_ms);
	must(store_open(&p.store, argv[1], &clock, &e), &e);
	close(ready[1]);
	p.fd = accept(fd, NULL, NULL);
	if (str_eq(argv[3], "late"))
		wait_for_screen(argv[1]);
	serve(&p);
	store_close(p.store);
	return 0;
}
