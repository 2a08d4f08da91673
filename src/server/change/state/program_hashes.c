#include "config.h"

#include "server/change/state/program_hashes.h"

#include <stdlib.h>
#include <string.h>

#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "server/change/policy/internal.h"
#include "base/codec/doc.h"
#include "io/transport.h"

struct programs_read {
	struct apply_env env;
	programs_done_fn *fn;
	void *arg;
	struct doc *programs;
	size_t next; /* index of the next step whose program is to be fingerprinted */
	/* The program that is being fingerprinted: */
	const struct host *host;
	const char *path;
	char *key;
};

static void read_next(void *arg);

static void end_read(struct programs_read *r, struct err *e)
{
	if (e) {
		redact_err(&redact_keyless, e);
		doc_free(r->programs);
	}
	r->fn(r->arg, e ? NULL : r->programs, e);
	free(r->key);
	free(r);
}

/* Summarize the runner's answer to a `program` request; NULL if invalid. Caller frees. */
static char *describe_program(const struct programs_read *r, const struct strs *lines)
{
	const char *first = lines->n ? lines->v[0] : "", *content = lines->n > 1 ? lines->v[1] : "";
	CLEANUP_FREE char *facts = xasprintf("program %s", content);
	char hash[SHA256_HEX];

	if (str_eq(first, "absent"))
		return xstrdup("does not exist now");
	if (str_eq(first, "hidden"))
		return xstrdup("NOT BOUND: opsdeck cannot read it to detect changes");
	if (first[strspn(first, "0123456789 :")] ||
		(!str_starts(content, "sum ") && !str_starts(content, "unread ")))
		return NULL;
	/* Use a keyed hash: a plain hash would let readers guess a script's secrets. */
	hmac_sha256_hex(hash, r->env.redact.key, r->env.redact.key_len, facts, strlen(facts));
	return xasprintf("%.26s, keyed hash %.16s%s", first, hash,
		str_starts(content, "sum ") ? "" : " of its size and time");
}

static int check_answer(struct programs_read *r, const struct transport_result *res, struct err *e)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP_FREE char *text = NULL;

	if (runner_answer(&lines, r->host, res, e)) {
		runner_word_refusal(e, res, &r->env.catalogue->shared_facts);
		/* ERR_REFUSED makes the error appear in the audit log. */
		if (e->code == ERR_INPUT)
			e->code = ERR_REFUSED;
		return err_prefix(e, "%s", r->key);
	}
	text = describe_program(r, &lines);
	if (!text)
		return err_set(e, ERR_FAIL,
			"%s: the runner's answer is invalid: run `opsdeck host enrol`", r->key);
	doc_set_str(r->programs, r->key, text);
	return 0;
}

static void on_answer(void *arg, struct transport_result *res)
{
	struct programs_read *r = arg;
	struct err e = {0};

	if (check_answer(r, res, &e))
		end_read(r, &e);
	else
		loop_timer_add(r->env.loop, 0, read_next, r);
}

static bool is_system_program(const char *path)
{
	char *dir = path_dir(str_starts(path, "/usr/") ? path + strlen("/usr") : path);
	bool found = str_eq(dir, "/bin") || str_eq(dir, "/sbin");

	free(dir);
	return found;
}

/* Advance to the next program that has no fingerprint yet. Return false if there is none. */
static bool next_program(struct programs_read *r)
{
	struct step s;

	while (r->next < act_count(r->env.plan)) {
		if (!act_at(r->env.plan, r->next++, &s) || !step_is(&s, TYPE_COMMAND) ||
			is_system_program(s.argv.v[0]))
			continue;
		r->host = fleet_host(r->env.fleet, s.host);
		r->path = s.argv.v[0];
		free(r->key);
		r->key = xasprintf("%s:%s", s.host, r->path);
		if (!doc_get(r->programs, r->key))
			return true;
	}
	return false;
}

static void read_next(void *arg)
{
	struct programs_read *r = arg;
	struct err e = {0};

	if (!next_program(r)) {
		end_read(r, NULL);
	} else if (!r->host || !r->env.transports[r->host->transport]) {
		err_set(&e, ERR_MISSING, "%s: no such host in fleet.yml, or no transport to it",
			r->key);
		end_read(r, &e);
	} else {
		CLEANUP_FREE char *text = xasprintf("program\n%s\n", r->path);

		runner_send(&r->env,
			&(struct runner_request){
				.host = r->host, .identity = IDENTITY_READ, .text = text},
			on_answer, r);
	}
}

void programs_read_start(const struct apply_env *env, programs_done_fn *fn, void *arg)
{
	struct programs_read *r = xcalloc(1, sizeof *r);

	*r = (struct programs_read){.env = *env, .fn = fn, .arg = arg, .programs = doc_new_map()};
	loop_timer_add(env->loop, 0, read_next, r);
}
