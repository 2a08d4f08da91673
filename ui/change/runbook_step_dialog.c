/* The dialog that proposes the commands of a runbook step, after the operator has edited them. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "ui/app/connection.h"
#include "ui/change/change.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"
#include "ui/page/runbook_pane.h"

struct step_dialog {
	char *runbook, *step;
	struct strs hosts; /* hosts to run the runbook step on; if empty, the dialog asks */
	struct field commands, on;
	bool in_hosts;	   /* true if the cursor is in the hosts field */
	char *original;	   /* the commands as the runbook has them */
	char *warned_text; /* the commands when we last warned about a placeholder; or NULL */
	char *refusal;	   /* the last error, or NULL */
	bool is_script;	   /* true if the commands must run as a shell script */
	bool sent;
};

static void close_dialog(void *state)
{
	struct step_dialog *p = state;

	free(p->runbook);
	free(p->step);
	free(p->original);
	free(p->warned_text);
	free(p->refusal);
	strs_finish(&p->hosts);
	field_finish(&p->commands);
	field_finish(&p->on);
}

static void draw_field(
	struct draw *d, struct rect at, const char *title, struct field *f, bool focus)
{
	at = frame_draw(d->c, at, &(struct frame){.title = title, .focus = focus});
	if (at.h > 0)
		field_draw(f, d->c, (struct rect){at.x + 1, at.y, at.w - 2, at.h}, focus);
}

static void draw_dialog(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct step_dialog *p = state;
	struct rect in = rect_cut_bottom(&at, at.h > 16 ? 8 : at.h / 2);
	struct rect on = rect_cut_bottom(&at, p->hosts.n ? 0 : 3);
	CLEANUP_FREE char *hosts = strs_join(&p->hosts, " ");
	CLEANUP(text_finish) struct text t = {0};

	(void)a;
	text_init(&t, d->c, text_wrap_in(at));
	if (p->hosts.n)
		detail_hosts(&t, hosts);
	detail_pair(&t, "runbook", AS_TEXT, p->runbook);
	if (p->step)
		detail_pair(&t, "step", AS_TEXT, p->step);
	if (p->is_script)
		detail_pair(&t, "runs", AS_TEXT, "in bash; only the placeholders can be changed");
	if (p->refusal)
		detail_pair(&t, "refused", AS_CRIT, p->refusal);
	text_draw_framed(&t, d, at, &(struct frame){.title = "Propose a step"});
	d->c->cursor_x = -1;
	if (!p->hosts.n)
		draw_field(d, on, "Hosts or groups", &p->on, p->in_hosts);
	draw_field(d, in, "Commands", &p->commands, !p->in_hosts);
}

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct step_dialog *p = state;

	if (error) {
		p->sent = false;
		str_set(&p->refusal, error->msg);
		return;
	}
	app_back(a);
	app_open(a, &page_review, &(struct subject){.proposal = doc_get_str(result, "id", "")});
}

/* Refuse commands that seem to contain a placeholder, unless they are confirmed twice. */
static int check_filled(struct step_dialog *p, struct err *e)
{
	const char *text = field_text(&p->commands);
	CLEANUP_FREE char *word =
		str_eq(text, p->warned_text) ? NULL : runbook_placeholder(text, p->original);

	if (!word)
		return 0;
	str_set(&p->warned_text, text);
	err_set(e, ERR_INPUT,
		"fill in the placeholder %s, or confirm again if it is meant literally", word);
	return -1;
}

static int read_hosts(struct strs *out, struct step_dialog *p, struct err *e)
{
	strs_copy(out, &p->hosts);
	for (const char *s = field_text(&p->on); *(s += strspn(s, " ,")); s += strcspn(s, " ,"))
		strs_addn(out, s, strcspn(s, " ,"));
	p->in_hosts = !out->n;
	return out->n ? 0 : err_set(e, ERR_INPUT, "name the hosts to run the step on");
}

static void propose(const struct call *c)
{
	struct app *a = c->app;
	struct step_dialog *p = c->state;
	struct doc *steps = NULL, *proposal, *args;
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *title = NULL, *why = NULL;
	struct err e;

	if (p->sent)
		return;
	if (read_hosts(&hosts, p, &e) || check_filled(p, &e) ||
		(!p->is_script &&
			runbook_steps(&steps, field_text(&p->commands), &p->hosts, &e) < 0)) {
		on_answer(a, p, NULL, &e);
		return;
	}
	if (p->is_script)
		steps = runbook_script_steps(field_text(&p->commands), &hosts);
	title = p->step ? xasprintf("run step %.*s of the runbook %.150s",
				  (int)strcspn(p->step, "."), p->step, p->runbook)
			: xasprintf("run a block of the runbook %.150s", p->runbook);
	why = xasprintf(
		"The runbook %s%s%s", p->runbook, p->step ? ", step " : "", p->step ? p->step : "");
	proposal = doc_new_map();
	doc_set_str(proposal, "title", title);
	doc_set_str(proposal, "reason", why);
	doc_set_str(proposal, "runbook", p->runbook);
	doc_set(proposal, "steps", steps);
	args = doc_new_map();
	doc_set(args, "proposal", proposal);
	p->sent = true;
	app_request(a, REQUEST_PROPOSE, args, NULL, on_answer);
}

static bool asks_hosts(const struct call *c)
{
	return !((const struct step_dialog *)c->state)->hosts.n;
}

static void next_field(const struct call *c)
{
	struct step_dialog *p = c->state;

	p->in_hosts = asks_hosts(c) && !p->in_hosts;
}

static const struct page_action actions[] = {
	{DO_NEXT_FIELD, next_field, asks_hosts},
	{DO_CONFIRM, propose, NULL},
	{0},
};

static struct field *focused(void *state)
{
	struct step_dialog *p = state;

	return p->in_hosts ? &p->on : &p->commands;
}

static void status(struct app *a, void *state, struct buf *out)
{
	struct step_dialog *p = state;
	CLEANUP_FREE char *word = runbook_placeholder(field_text(&p->commands), p->original);

	(void)a;
	if (p->sent)
		buf_adds(out, "proposing ...");
	else if (word)
		buf_addf(out, "fill in %s%s; a review follows", word,
			p->is_script ? "" : " and check the paths");
	else
		buf_adds(out,
			p->is_script ? "a review follows" : "check the paths; a review follows");
}

static const struct page_class page_step = {
	.name = "propose",
	.contexts = IN_DIALOG | IN_FORM,
	.actions = actions,
	.size = sizeof(struct step_dialog),
	.close = close_dialog,
	.draw = draw_dialog,
	.field = focused,
	.status = status,
};

/* Guess the Debian directory of a command's program, because proposals need absolute paths. */
static const char *dir_of(const char *command)
{
	static const char sbin[] =
		" auditctl augenrules corosync-cfgtool cupsaccept cupsenable dnsmasq"
		" ha-manager logrotate lpadmin lvextend mdadm nft nginx nvme pct pvesm qm rndc"
		" smartctl sshd sysctl ufw unbound-control usermod vgextend visudo zfs zpool ";
	char name[64];

	if (*command < 'a' || *command > 'z')
		return "";
	snprintf(name, sizeof name, " %.*s ", (int)strcspn(command, " "), command);
	return strstr(sbin, name) ? "/usr/sbin/" : "/usr/bin/";
}

static void prefill_commands(struct field *f, const struct runbook_entry *entry)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	strs_split(&lines, entry->commands, '\n');
	for (size_t i = 0; i < lines.n; i++)
		buf_addf(&text, "%s%s%s", i ? "\n" : "", entry->is_script ? "" : dir_of(lines.v[i]),
			lines.v[i]);
	f->multiline = true;
	field_set(f, buf_str(&text));
}

static void open_step(const struct call *c)
{
	const struct runbook_pane *pane = page_runbook_for(c);
	const struct runbook_entry *entry = pane ? runbook_pane_entry(pane) : NULL;
	struct step_dialog *p;

	if (!entry)
		return;
	p = app_open(c->app, &page_step, NULL);
	p->runbook = xstrdup(pane->name);
	p->step = xstrdup(entry->step);
	p->original = xstrdup(entry->commands);
	strs_copy(&p->hosts, &pane->hosts);
	if (!p->hosts.n && c->app->snap->host_count == 1)
		field_set(&p->on, c->app->snap->hosts[0].name);
	p->in_hosts = !p->hosts.n && !*field_text(&p->on);
	p->is_script = entry->is_script;
	prefill_commands(&p->commands, entry);
}

const struct handler do_propose_step = {.run = open_step};
