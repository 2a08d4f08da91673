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

/* Walks along the path in $rest as the kernel does. Prints "at MODE UID GID ACL PATH" for each
 * folder, link and file, and then one line about the content. */
static const char walk[] =
	"; export LC_ALL=C TZ=UTC; at= links=0; "
	"show() { case $(ls -ldn \"$1\") in ?????????[!+]+*) acl=+ ;; *) acl=- ;; esac; "
	"stat -c \"at %f %u %g $acl %n\" \"$1\" || exit; }; show /; "
	"while [ -n \"$rest\" ]; do "
	"rest=${rest#/}; name=${rest%%/*}; rest=${rest#\"$name\"}; "
	"[ -x \"$at/\" ] || { echo hidden; exit; }; "
	"[ -e \"$at/$name\" ] || [ -L \"$at/$name\" ] || { echo absent; exit; }; "
	"show \"$at/$name\"; "
	"[ -L \"$at/$name\" ] || { at=$at/$name; continue; }; "
	"to=$(readlink \"$at/$name\") && [ $((links += 1)) -le 20 ] || exit; "
	"case $to in /*) at= ;; esac; rest=$to$rest; done; "
	"[ -f \"$at\" ] || exit; "
	"if [ -r \"$at\" ]; then printf 'sum '; sha256sum <\"$at\"; "
	"else stat -c 'unread %i %s %z' \"$at\"; fi";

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

/* `last` is the script's last line. Return NULL if it makes no sense. Caller frees. */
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

static bool parse_walk(struct programs_read *r, const char *out)
{
	struct strs lines = {0};
	char *text = NULL;
	size_t i = 0;

	strs_split(&lines, out, '\n');
	while (i < lines.n && !str_starts(lines.v[i], "at "))
		i++; /* output of the login shell */
	while (i < lines.n && add_to_way(&r->way, lines.v[i]))
		i++;
	if (r->way.n && i < lines.n)
		text = describe(r, lines.v[i]);
	strs_finish(&lines);
	if (!text)
		return false;
	doc_set_str(r->programs, r->key, text);
	free(text);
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

/* `accounts` may be NULL. */
static void check_way(struct programs_read *r, const char *accounts)
{
	long own_uid = r->host->transport == TRANSPORT_LOCAL ? (long)geteuid() : 0;
	struct err e = {0};

	if (folders_check(&r->way, r->key, accounts, own_uid, &e) || check_planned(r, &e))
		end_read(r, &e);
	else
		loop_timer_add(r->env.loop, 0, read_next, r);
}

static void fail_read(struct programs_read *r, const struct transport_result *res)
{
	const char *why = res->err.len ? buf_str(&res->err) : "it is not a plain file";
	struct err e = res->error;

	if (res->ended)
		err_set(&e, ERR_FAIL, "%.*s", (int)strcspn(why, "\n"), why);
	err_prefix(&e, "cannot look at %s", r->key);
	end_read(r, &e);
}

static void on_accounts(void *arg, struct transport_result *res)
{
	if (res->ended)
		check_way(arg, buf_str(&res->out));
	else
		fail_read(arg, res);
}

static void on_walked(void *arg, struct transport_result *res)
{
	struct programs_read *r = arg;
	struct buf script = {0};

	if (!res->ended || res->exit_status || !parse_walk(r, buf_str(&res->out))) {
		fail_read(r, res);
	} else if (folders_need_accounts(&r->way)) {
		folders_accounts_script(&script, &r->way);
		host_ask(&r->env, r->host, &script, on_accounts, r);
	} else {
		check_way(r, NULL);
	}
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
	struct buf script = {0};
	struct err e = {0};

	if (!advance(r)) {
		end_read(r, NULL);
	} else if (!r->host || !r->env.transports[r->host->transport]) {
		err_set(&e, ERR_MISSING, "%s: no such host in fleet.yml, or no transport to it",
			r->key);
		end_read(r, &e);
	} else {
		buf_adds(&script, "rest=");
		shell_quote(&script, r->path);
		buf_adds(&script, walk);
		host_ask(&r->env, r->host, &script, on_walked, r);
	}
}

void programs_read_start(const struct apply_env *env, programs_done_fn *fn, void *arg)
{
	struct programs_read *r = xcalloc(1, sizeof *r);

	*r = (struct programs_read){.env = *env, .fn = fn, .arg = arg, .programs = doc_new_map()};
	loop_timer_add(env->loop, 0, read_next, r);
}
