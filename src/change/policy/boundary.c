#include "config.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "change/apply/targets.h"
#include "change/policy/internal.h"
#include "estate/sudo/allows.h"
#include "model/fleet/package.h"

static const struct decide_sudoers *sudoers_of(const struct decide_input *in, const char *host)
{
	for (size_t i = 0; i < in->sudoers_count; i++)
		if (str_eq(in->sudoers[i].host, host) && in->sudoers[i].texts.n)
			return &in->sudoers[i];
	return NULL;
}

struct boundary {
	size_t exact; /* commands with a sudoers line of their own */
	size_t as_root;
	size_t without_sudo;
	struct strs wide;    /* "web1 etc/sudoers.d/x:12": lines that allow as much as root */
	struct strs missing; /* "web1 as opsdeck-apply: /usr/bin/mv ...": commands without a line */
	struct strs uncovered; /* their hosts */
	struct strs unread;    /* hosts without a reference */
	struct strs personal;  /* "web1 as root" */
};

static bool runs_as_root(const struct decide_input *in, const struct host *h, enum identity id)
{
	return h->transport == TRANSPORT_LOCAL ? in->root : str_eq(h->user[id], "root");
}

static void check_sudo(struct boundary *b, const struct decide_input *in, const struct host *h,
	enum identity id, const struct strs *argv)
{
	const struct decide_sudoers *s = sudoers_of(in, h->name);
	struct sudoers_answer a;
	char *line;

	if (!s) {
		if (!strs_has(&b->unread, h->name))
			strs_add(&b->unread, h->name);
		return;
	}
	a = sudoers_allows(&(struct sudoers_question){.names = &s->names,
		.texts = &s->texts,
		.user = h->user[id],
		.argv = argv,
		.now_ms = in->now_ms});
	if (a.verdict == SUDOERS_EXACT) {
		b->exact++;
	} else if (a.verdict == SUDOERS_ROOT) {
		strs_addf(&b->wide, "%s %s:%d, %s", h->name, s->names.v[a.file], a.line, a.why);
	} else {
		strs_add(&b->uncovered, h->name);
		line = strs_join(argv, " ");
		strs_addf(&b->missing, "%s as %s: %s%s%s", h->name, h->user[id], line,
			a.line ? ": " : "", a.line ? a.why : "");
		free(line);
	}
}

static void add_personal(struct boundary *b, const struct host *h)
{
	char *login = xasprintf("%s as %s", h->name, h->personal ? h->personal : "yourself");

	if (!strs_has(&b->personal, login))
		strs_add(&b->personal, login);
	free(login);
}

static void check_command(struct boundary *b, const struct decide_input *in, const struct host *h,
	enum identity id, const char *path, const struct strs *argv)
{
	if (in->p->personal && id == IDENTITY_APPLY)
		add_personal(b, h);
	else if (runs_as_root(in, h, id))
		b->as_root++;
	else if (target_needs_sudo(h, id, path, in->root))
		check_sudo(b, in, h, id, argv);
	else
		b->without_sudo++;
}

static void check_step(struct boundary *b, const struct decide_input *in, const struct step *s)
{
	const struct host *h = s->host ? fleet_host(in->fleet, s->host) : NULL;
	struct strs argv = {0};

	if (!h)
		return;
	if (s->kind == STEP_COMMAND) {
		check_command(b, in, h, IDENTITY_APPLY, NULL, &s->argv);
	} else if (s->kind == STEP_SERVICE) {
		service_argv(&argv, s->argv.v[0], s->argv.v[1]);
		check_command(b, in, h, IDENTITY_APPLY, NULL, &argv);
	} else if (s->kind == STEP_PACKAGE) {
		for (enum package_act act = 0; act < PACKAGE_ACT_COUNT; act++) {
			package_argv(&argv, s->argv.v[0], act);
			check_command(b, in, h, package_identity(act), NULL, &argv);
			strs_finish(&argv);
		}
	} else if (s->kind == STEP_FILE) {
		char *path = target_argv_path(h, s->path);
		struct managed m = {.path = path,
			.owner = s->owner,
			.group = s->group,
			.mode = s->mode,
			.secret = s->secret};

		for (int act = 0; act < MANAGED_ACT_COUNT; act++) {
			managed_argv(&argv, &m, (enum managed_act)act);
			if (argv.n &&
				!(s->remove && act == MANAGED_PUT)) /* a removal uploads nothing */
				check_command(b, in, h, managed_identity(&m, (enum managed_act)act),
					s->path, &argv);
			strs_finish(&argv);
		}
		if (managed_is_folder(&m) &&
			target_needs_sudo(h, IDENTITY_APPLY, s->path, in->root))
			strs_addf(&b->wide, "%s may take and put any file (%s)", h->name, path);
		free(path);
	}
	strs_finish(&argv);
}

/* Verify commands run without sudo. */
static void check_verify(struct boundary *b, const struct decide_input *in, const struct verify *c)
{
	const struct host *h = c->host ? fleet_host(in->fleet, c->host) : NULL;

	if (c->kind != VERIFY_COMMAND || !h)
		return;
	if (runs_as_root(in, h, IDENTITY_READ))
		b->as_root++;
	else
		b->without_sudo++;
}

static void add_list(struct buf *out, const char *lead, const struct strs *list)
{
	if (!list->n)
		return;
	if (out->len)
		buf_adds(out, "; ");
	buf_addf(out, "%s%s", lead, list->v[0]);
	if (list->n > 1)
		buf_addf(out, " and %zu more", list->n - 1);
}

static void add_count(struct buf *out, size_t n, const char *what)
{
	if (n)
		buf_addf(out, "%s%zu %s", out->len ? "; " : "", n, what);
}

void judge_boundary(struct verdict *v, const struct decide_input *in)
{
	struct boundary b = {0};
	struct buf text = {0};

	for (size_t i = 0; i < in->p->step_count; i++)
		check_step(&b, in, &in->p->steps[i]);
	for (size_t i = 0; i < in->p->rollback_count; i++)
		check_step(&b, in, &in->p->rollback[i]);
	for (size_t i = 0; i < in->p->verify_count; i++)
		check_verify(&b, in, &in->p->verify[i]);
	for (size_t i = 0; i < b.personal.n; i++)
		buf_addf(&text, "%s%s",
			i ? ", " : "ALL THAT YOUR OWN LOGIN MAY DO: ", b.personal.v[i]);
	add_count(&text, b.exact, "exact lines in the sudoers reference");
	add_count(&text, b.as_root, "commands as root");
	add_count(&text, b.without_sudo, "commands without sudo");
	add_list(&text, "AS GOOD AS ROOT: ", &b.wide);
	add_list(&text, "NOT COVERED: ", &b.missing);
	add_list(&text, "no sudoers reference in git yet: ", &b.unread);
	if (!text.len)
		buf_adds(&text, "nothing runs on a host");
	v->uncovered = b.uncovered;
	v->boundary_ok = !b.wide.n && !b.missing.n && !b.unread.n && !b.personal.n;
	v->boundary = buf_take(&text);
	strs_addf(&v->explain, "sudoers: %s", v->boundary);
	if (b.missing.n)
		raise_action(v, ACTION_FORBID, "built in",
			"the apply login may not run all of it: allow it in a sudoers file on the "
			"host, then adopt that");
	else if (b.unread.n)
		raise_action(
			v, ACTION_TYPED, "built in", "a host has no sudoers reference in git yet");
	else if (b.wide.n)
		raise_action(v, ACTION_TYPED, "built in",
			"the sudoers line that covers it is as good as root");
	strs_finish(&b.wide);
	strs_finish(&b.missing);
	strs_finish(&b.unread);
	strs_finish(&b.personal);
}
