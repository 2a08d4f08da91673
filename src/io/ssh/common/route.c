#include "config.h"

#include "io/ssh/common/route.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/codec/ssh_config.h"

#define ASK_MS 120000 /* timeout for `ssh -G`, since a `Match exec` command may hang */

/* The cached output of `ssh -G` for one machine. */
struct answer {
	struct answer *next;
	char *question;
	struct child *child; /* the `ssh -G` process while it runs */
	int64_t asked_ms;    /* when ssh was started (monotonic clock) */
	char *error;	     /* why `ssh -G` failed; or NULL */
	char *address, *jump;
	int port;
	bool needs_openssh, has_key, has_proxy;
};

struct route *route_new(const struct host *h, enum identity identity)
{
	struct route *r = xcalloc(1, sizeof *r);

	r->client = h->client;
	r->stops[r->count++].at = (struct hop){.name = xstrdup(h->name),
		.address = xstrdup(h->address),
		.port = h->port ? h->port : 22,
		.user = xstrdup(h->user[identity] ? h->user[identity] : ""),
		.key_name = xstrdup(host_key_name(h))};
	strs_copy(&r->stops[0].at.formerly, &h->formerly);
	for (size_t i = h->hop_count; i--;)
		hop_copy(&r->stops[r->count++].at, &h->hops[i]);
	return r;
}

struct route *route_copy(const struct route *from)
{
	struct route *r = xmemdup(from, sizeof *from);

	for (size_t i = 0; i < r->count; i++)
		hop_copy(&r->stops[i].at, &from->stops[i].at);
	return r;
}

void route_free(struct route *r)
{
	for (size_t i = 0; r && i < r->count; i++)
		hop_finish(&r->stops[i].at);
	free(r);
}

bool route_equal(const struct route *a, const struct route *b)
{
	if (a->count != b->count || a->client != b->client)
		return false;
	for (size_t i = 0; i < a->count; i++) {
		const struct hop *x = &a->stops[i].at, *y = &b->stops[i].at;

		if (!str_eq(x->address, y->address) || x->port != y->port ||
			!str_eq(x->user, y->user))
			return false;
	}
	return true;
}

static bool names_key(const char *text)
{
	static const char option[] = "\nidentityfile ";

	while ((text = strstr(text, option))) {
		text += strlen(option);
		if (!str_starts(text, "none\n") && !str_starts(text, SETTINGS_USUAL_KEY "\n"))
			return true;
	}
	return false;
}

static void on_answer(void *arg, struct child_result *r)
{
	static const char *const options[] = {SETTINGS_CLIENT_ONLY};
	struct answer *a = arg;
	const char *text = buf_str(&r->out);
	CLEANUP_FREE char *port = ssh_config_value(text, "port");
	long long number = 0;
	struct err e;

	a->child = NULL;
	a->address = ssh_config_value(text, "hostname");
	a->jump = ssh_config_value(text, "proxyjump");
	a->has_key = names_key(text);
	for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
		CLEANUP_FREE char *value = ssh_config_value(text, options[i]);

		a->needs_openssh |= value != NULL;
		a->has_proxy |= value && str_eq(options[i], "proxycommand");
	}
	if (r->exit_status || !a->address || !port || !str_int(port, 1, 65535, &number)) {
		openssh_explain(r, &e);
		a->error = xstrdup(e.msg);
	}
	a->port = (int)number;
}

static void drop_answer(struct answer **link)
{
	CLEANUP_FREE struct answer *a = *link;

	*link = a->next;
	child_kill(a->child);
	free(a->question);
	free(a->error);
	free(a->address);
	free(a->jump);
}

void route_forget_answers(struct ssh *ssh)
{
	while (ssh->answers)
		drop_answer(&ssh->answers);
}

/* Return the cached `ssh -G` result, starting ssh if needed. Valid until the next call. */
static const struct answer *query_ssh_config(struct ssh *ssh, const struct hop *at, struct err *e)
{
	int64_t now = now_ms(ssh);
	struct answer **link = &ssh->answers, *a;
	CLEANUP(strs_finish) struct strs args = {0};
	CLEANUP_FREE char *question = NULL;

	strs_add(&args, "-G");
	strs_add(&args, "-oIdentityFile=none"); /* keeps ssh from listing its default keys */
	openssh_add_target(&args, &ssh->openssh, at);
	question = strs_join(&args, " ");
	while (*link && !str_eq((*link)->question, question))
		link = &(*link)->next;
	a = *link;
	if (!a || ((a->child || a->error) && now - a->asked_ms > ASK_MS)) {
		if (a)
			drop_answer(link);
		a = xcalloc(1, sizeof *a);
		*a = (struct answer){.next = *link, .question = xstrdup(question), .asked_ms = now};
		*link = a;
		if (openssh_start(&a->child, &ssh->openssh, &args, ssh->agent, on_answer, a, e)) {
			drop_answer(link);
			a = NULL;
		}
	}
	return a;
}

static int add_jumps(struct route *r, const char *list, struct err *e)
{
	CLEANUP(strs_finish) struct strs texts = {0};

	strs_split(&texts, list, ',');
	for (size_t i = texts.n; i--;) {
		const char *text = texts.v[i] + (str_starts(texts.v[i], "ssh://") ? 6 : 0);

		if (r->count > HOPS_MAX)
			return err_set(e, ERR_INPUT,
				"ProxyJump in ssh_config forms a loop: give the outermost jump "
				"host `ProxyJump none`");
		if (!hop_parse(&r->stops[r->count++].at, text))
			return err_set(e, ERR_INPUT,
				"ProxyJump %.100s in ssh_config is not [USER@]HOST[:PORT]: set "
				"`jump:` in fleet.yml",
				text);
	}
	return 0;
}

static int take_answer(struct route *r, struct stop *s, const struct answer *a, struct err *e)
{
	if (a->error)
		return err_set(e, ERR_INPUT, "correct the ssh_config: %s", a->error);
	s->needs_openssh |= a->needs_openssh;
	s->has_proxy = a->has_proxy;
	s->has_key = a->has_key;
	if (!s->at.key_name) {
		str_set(&s->at.address, a->address);
		s->at.key_name = xstrdup(a->address);
		s->at.port = a->port;
	}
	/* As in ssh, only the first hop's own ProxyJump setting is followed. */
	return a->jump && s == &r->stops[r->count - 1] ? add_jumps(r, a->jump, e) : 0;
}

/* True if ssh_config may affect this machine. Otherwise the slow `ssh -G` is skipped. */
static bool needs_ssh_config(const struct ssh *ssh, const struct hop *at)
{
	const struct config_watch *settings = &ssh->openssh.settings;
	bool own_keys = ssh->key[IDENTITY_READ] && ssh->key[IDENTITY_APPLY];

	return !at->key_name || config_watch_match(&settings->special, at) ||
	       (!own_keys && config_watch_match(&settings->keyed, at));
}

enum step_result route_resolve(struct route *r, struct ssh *ssh, struct err *e)
{
	const struct config_watch *settings = &ssh->openssh.settings;

	if (!r->resolved && r->client == SSH_CLIENT_LIBSSH2)
		r->resolved++;
	if (r->resolved < r->count &&
		ssh->answers_version != openssh_config_version(&ssh->openssh)) {
		ssh->answers_version = settings->version;
		route_forget_answers(ssh);
	}
	for (; r->resolved < r->count; r->resolved++) {
		struct stop *s = &r->stops[r->resolved];
		const struct answer *a;

		s->needs_openssh = config_watch_match(&settings->kerberos, &s->at);
		if (!needs_ssh_config(ssh, &s->at))
			continue;
		a = query_ssh_config(ssh, &s->at, e);
		if (a && a->child)
			return STEP_WAIT;
		if (!a || take_answer(r, s, a, e))
			return STEP_FAILED;
	}
	return STEP_DONE;
}
