#include "config.h"

#include "change/state/programs.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "change/policy/internal.h"
#include "change/state/path_safety.h"
#include "codec/doc.h"
#include "port/transport.h"

#define WAY_MAX 200 /* folders and links on the way to a program */

struct programs_read {
	struct apply_env env;
	programs_done_fn *fn;
	void *arg;
	struct doc *programs;
	size_t next; /* for act_at */
	/* The present program: */
	const struct host *host;
	const char *path;
	char *key;
	struct folders way;
};

static void read_next(void *arg);

static void end_read(struct programs_read *r, struct err *e)
{
	if (e) {
		redact_err(&redact_keyless, e);
		doc_free(r->programs);
	}
	r->fn(r->arg, e ? NULL : r->programs, e);
	folders_finish(&r->way);
	free(r->key);
	free(r);
}

/* False if the line is not "at MODE UID GID ACL PATH". */
static bool add_to_way(struct folders *way, char *line)
{
	struct folder f = {0};

	if (!str_starts(line, "at ") || way->n >= WAY_MAX)
		return false;
	f.mode = (unsigned)strtoul(line + 3, &line, 16);
	f.uid = strtol(line, &line, 10);
	f.gid = strtol(line, &line, 10);
	if (!str_starts(line, " - /") && !str_starts(line, " + /"))
		return false;
	if (S_ISLNK(f.mode))
		f.mode = 0; /* only its owner matters */
	f.has_acl = line[1] == '+';
	f.path = xstrdup(line + 3);
	*ARR_ADD(way->v, way->n, way->cap) = f;
	return true;
}

/* `last` is the line of src/host/program.sh about the content. Return NULL if it makes no sense.
 * Caller frees. */
static char *describe(const struct programs_read *r, const char *last)
{
	const struct folder *f = &r->way.v[r->way.n - 1];
	CLEANUP_FREE char *facts = xasprintf("program %s %s", f->path, last);
	char hash[SHA256_HEX];

	if (str_eq(last, "absent"))
		return xstrdup("does not exist now");
	if (str_eq(last, "hidden"))
		return xasprintf("NOT BOUND: opsdeck may not look into %.200s", f->path);
	if (!str_starts(last, "sum ") && !str_starts(last, "unread "))
		return NULL;
	/* From a plain hash, readers could guess the secrets in a script. */
	hmac_sha256_hex(hash, r->env.redact.key, r->env.redact.key_len, facts, strlen(facts));
	return xasprintf("%04o %ld:%ld, keyed hash %.16s%s", f->mode & 07777, f->uid, f->gid, hash,
		str_starts(last, "sum ") ? "" : " of its size and time");
}

static bool parse_walk(struct programs_read *r, const struct strs *lines)
{
	CLEANUP_FREE char *text = NULL;
	size_t i = 0;

	while (i < lines->n && add_to_way(&r->way, lines->v[i]))
		i++;
	if (r->way.n && i < lines->n)
		text = describe(r, lines->v[i]);
	if (!text)
		return false;
	doc_set_str(r->programs, r->key, text);
	/* The sticky bit protects only what already exists in a folder. */
	r->way.v[r->way.n - 1].mode &= ~(unsigned)S_ISVTX;
	return true;
}

/* The same holds for a program that the plan itself installs. */
static int check_planned(const struct programs_read *r, struct err *e)
{
	for (size_t i = 0; i < r->env.plan->step_count; i++) {
		const struct step *s = &r->env.plan->steps[i];
		const char *owner = strmap_get(&s->params, "owner"),
			   *mode = strmap_get(&s->params, "mode");

		if (!step_is(s, KIND_FILE) || step_removes(s) || !str_eq(s->host, r->host->name) ||
			!str_eq(s->object, r->path))
			continue;
		if ((mode && strtoul(mode, NULL, 8) & 0022) ||
			(owner && !str_eq(owner, "root") && !str_eq(owner, "0")))
			return err_set(e, ERR_REFUSED,
				"%s: the plan installs and runs it, so only root may write to it",
				r->key);
	}
	return 0;
}

static int check_answer(struct programs_read *r, const struct transport_result *res, struct err *e)
{
	long own_uid = r->host->transport == TRANSPORT_LOCAL ? (long)geteuid() : 0;
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(buf_finish) struct buf accounts = {0};

	if (runner_answer(&lines, r->host, res, e))
		return err_prefix(e, "cannot look at %s", r->key);
	if (!parse_walk(r, &lines))
		return err_set(e, ERR_FAIL, "cannot look at %s: the answer is incomplete", r->key);
	for (size_t i = r->way.n + 1; i < lines.n; i++)
		buf_addf(&accounts, "%s\n", lines.v[i]);
	return folders_check(&r->way, r->key, buf_str(&accounts), own_uid, e) ? -1
									      : check_planned(r, e);
}

static void on_walked(void *arg, struct transport_result *res)
{
	struct programs_read *r = arg;
	struct err e = {0};

	if (check_answer(r, res, &e))
		end_read(r, &e);
	else
		loop_timer_add(r->env.loop, 0, read_next, r);
}

static bool is_distributed(const char *path)
{
	char *dir = path_dir(str_starts(path, "/usr/") ? path + strlen("/usr") : path);
	bool found = str_eq(dir, "/bin") || str_eq(dir, "/sbin");

	free(dir);
	return found;
}

/* Go to the next program that was not read yet; false if there is none. */
static bool advance(struct programs_read *r)
{
	struct step s;

	folders_finish(&r->way);
	while (r->next < act_count(r->env.plan)) {
		if (!act_at(r->env.plan, r->next++, &s) || !step_is(&s, KIND_COMMAND) ||
			is_distributed(s.argv.v[0]))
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

	if (!advance(r)) {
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
			on_walked, r);
	}
}

void programs_read_start(const struct apply_env *env, programs_done_fn *fn, void *arg)
{
	struct programs_read *r = xcalloc(1, sizeof *r);

	*r = (struct programs_read){.env = *env, .fn = fn, .arg = arg, .programs = doc_new_map()};
	loop_timer_add(env->loop, 0, read_next, r);
}
