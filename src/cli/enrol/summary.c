/* The few lines that an operator reads before and after an enrolment. */
#include "config.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/codec/yaml.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/steps.h"
#include "config/runner/boundary.h"
#include "model/snapshot.h"
#include "model/displayed_state.h"
#include "store/read.h"

#define PROBLEMS_SHOWN 12
#define UNTIL_SETUP ", until you run `sudo opsdeck setup` and enrol again"

/* Append a title, and a line "HOSTS: TEXT" for each group of hosts from enrol_group. */
static void add_groups(struct buf *out, const char *title, const struct doc *texts)
{
	if (doc_len(texts))
		buf_addf(out, "\n%s\n", title);
	for (size_t i = 0; i < doc_len(texts); i++)
		buf_addf(out, "  %s: %s\n", doc_str(doc_value(texts, i)), doc_key(texts, i));
}

/* Say why the server's keys are not confined to a host's gate, as planned or, after installation,
 * as tested. Otherwise return NULL. */
static const char *why_unconfined(const struct enrol *en, const struct enrol_host *h)
{
	bool is_root = str_eq(h->host->user[IDENTITY_READ], "root");

	if (!h->machine)
		return NULL;
	if (!doc_len(en->server_keys))
		return is_root ? "not confined: the server has root's shell" UNTIL_SETUP
			       : "not confined: the server has your shell" UNTIL_SETUP;
	if (strs_has(&h->has, "tailscaled"))
		return "not confined: Tailscale SSH ignores keys; run sshd on another port, and "
		       "enrol that";
	if (h->has_shell && h->cluster.n && is_root)
		return "not confined: the server's keys still have root's shell on the cluster";
	if (h->has_shell)
		return "not confined: a key of the server got a shell; remove its other entries, "
		       "or "
		       "if this is Tailscale SSH, run sshd on another port and enrol that";
	return NULL;
}

/* Describe the server's access to a host. */
static const char *rights_of(const struct enrol *en, const struct enrol_host *h)
{
	const char *login = h->host->user[IDENTITY_READ], *warning = why_unconfined(en, h);

	if (warning)
		return warning;
	if (!h->machine && h->host->sudo == SUDO_NONE)
		return "the server runs the checks without sudo";
	if (!h->machine)
		return "the server's account may start the gate with sudo";
	if (str_eq(login, "root"))
		return "the server logs in as root; its keys are confined to the gate";
	if (str_eq(login, h->login))
		return "your login, without sudo; the key is confined to a gate in your home";
	return "two accounts; their keys are confined to the gate";
}

static void add_rights(struct buf *out, const struct enrol *en)
{
	CLEANUP(doc_freep) struct doc *texts = doc_new_map();
	const struct enrol_host *h;
	bool changes = false;

	for (size_t i = 0; (h = enrol_next(en, &i));) {
		enrol_group(texts, rights_of(en, h), h->name);
		changes = changes || h->boundary;
	}
	add_groups(out, "Rights", texts);
	if (changes)
		buf_adds(out,
			"  After your approval, it can also change what boundary/HOST lists. A "
			"new\n"
			"  boundary allows restarts of services, and upgrades of packages.\n");
}

/* ---- the summary before enrolment ---- */

static void add_host(struct buf *out, const struct enrol_host *h)
{
	const struct doc *params = doc_get(h->changes, "params"),
			 *watch = doc_get(h->changes, "watch");
	CLEANUP(strs_finish) struct strs all = {0};
	CLEANUP_FREE char *tags = NULL;

	host_check_tags(&all, h->host);
	tags = strs_join(&all, ", ");
	buf_addf(out, "  %s: %s", h->name, *tags ? tags : "no checks");
	if (watch && !h->new_watch.n)
		buf_addf(out, "; %zu files and directories", doc_len(watch));
	buf_addc(out, '\n');
	for (size_t i = 0; i < h->new_watch.n; i++)
		buf_addf(out, "    watch: %s\n", h->new_watch.v[i]);
	for (size_t i = 0; i < doc_len(params); i++) {
		buf_addf(out, "    %s: ", doc_key(params, i));
		yaml_write_flow(out, doc_value(params, i));
		buf_addc(out, '\n');
	}
}

/* Show manual edits of fleet.yml and the boundaries in full: such edits can grant any right. */
static void add_edits(struct buf *out, const struct enrol *en)
{
	const struct catalogue *c = en->clone.accepted->catalogue;
	CLEANUP(strmap_finish) struct strmap files = {0};
	CLEANUP(buf_finish) struct buf diff = {0};
	const struct enrol_host *h;

	strmap_set(&files, "fleet.yml", buf_str(&en->work_text));
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		CLEANUP_FREE char *path = xasprintf(BOUNDARY_DIR "%s", h->name);
		CLEANUP(buf_finish) struct buf text = {0};

		if (h->boundary && !estate_dir_read(en->clone.dir, path, &text, NULL))
			strmap_set(&files, path, buf_str(&text));
	}
	if (clone_diff(&diff, &en->clone, &files))
		buf_addf(
			out, "\nThese edits of the work tree are committed too:%s", buf_str(&diff));
	for (size_t i = 0; i < c->type_count; i++)
		if (!c->types[i].shipped)
			buf_addf(out,
				"\nRoot will run your own step type %s; the details have its "
				"text.\n",
				c->types[i].name);
}

void enrol_summarize_plan(struct buf *out, const struct enrol *en)
{
	CLEANUP(doc_freep) struct doc *notes = doc_new_map();
	const struct enrol_host *h;

	add_edits(out, en);
	buf_adds(out, "\n"
		      "Checks (by tag) and detected params\n");
	for (size_t i = 0; i < en->host_count; i++)
		if (en->hosts[i]->error.code)
			buf_addf(out, "  %s: left out: %s\n", en->hosts[i]->name,
				en->hosts[i]->error.msg);
		else
			add_host(out, en->hosts[i]);
	add_rights(out, en);
	for (size_t i = 0; (h = enrol_next(en, &i));)
		for (size_t k = 0; k < h->notes.n; k++)
			enrol_group(notes, h->notes.v[k], h->name);
	add_groups(out, "Notes", notes);
}

/* ---- the report after enrolment ---- */

/* True for a host that `enrol --all` skips: unreachable now, and usually switched off. */
static bool is_skipped(const struct enrol *en, const struct enrol_host *h)
{
	return en->options->all && h->host && h->host->usually_off &&
	       (h->error.code == ERR_UNREACHABLE || h->error.code == ERR_TIMEOUT);
}

/* Append a line with a host's enrolment result, and return that result as a map for --json. */
static struct doc *report_host(struct buf *out, struct enrol_host *h, const struct snapshot *snap)
{
	const struct snap_host *stored = snapshot_host(snap, h->name);
	struct doc *d = doc_new_map(), *counts = doc_new_map();
	CLEANUP(buf_finish) struct buf line = {0};
	int count[FINDING_STATE_COUNT] = {0};

	if (!h->error.code && stored && stored->error)
		err_set(&h->error, ERR_UNREACHABLE, "you can log in, but opsdeck cannot: %s",
			stored->error);
	for (size_t i = 0; !h->error.code && stored && i < stored->finding_count; i++)
		count[snap->findings[stored->first_finding + i].state]++;
	for (int i = 0; i < FINDING_SUGGESTION; i++) {
		const char *state = finding_state_name((enum finding_state)i);

		doc_set_int(counts, state, count[i]);
		if (count[i])
			buf_addf(&line, ", %d %s", count[i], state);
	}
	if (!h->error.code)
		buf_addf(out, "  %s: enrolled%s\n", h->name, buf_str(&line));
	doc_set_str(d, "host", h->name);
	doc_set_bool(d, "enrolled", !h->error.code);
	doc_set_str(d, "error", h->error.code ? h->error.msg : NULL);
	doc_set_strs(d, "notes", &h->notes);
	doc_set_strs(d, "pending", &h->pending);
	doc_set_strs(d, "not_watched", &h->gaps);
	doc_set(d, "findings", counts);
	return d;
}

static void add_pending(struct buf *out, const struct enrol *en)
{
	CLEANUP(doc_freep) struct doc *texts = doc_new_map();

	for (size_t i = 0; i < en->host_count; i++)
		for (size_t k = 0; k < en->hosts[i]->pending.n; k++)
			enrol_group(texts, en->hosts[i]->pending.v[k], en->hosts[i]->name);
	add_groups(out, "Pending", texts);
}

static void add_problems(struct buf *out, const struct enrol *en, const struct snapshot *snap)
{
	size_t n = 0;

	for (int rank = finding_state_rank(FINDING_CRIT); rank > 0; rank--)
		for (const struct finding *f = snap->findings;
			f && f < snap->findings + snap->finding_count; f++) {
			if (finding_state_rank(f->state) != rank ||
				!finding_state_is_problem(f->state) || !enrol_find(en, f->host) ||
				++n > PROBLEMS_SHOWN)
				continue;
			buf_addf(out, "%s  %s %s %s | %s\n",
				n == 1 ? "\n"
					 "Needs attention\n"
				       : "",
				f->host, f->check, finding_state_name(f->state),
				f->summary ? f->summary : "");
		}
	if (n > PROBLEMS_SHOWN)
		buf_addf(out, "  and %zu more: `opsdeck status` lists them\n", n - PROBLEMS_SHOWN);
}

static void group_unprobed(struct doc *texts, const struct snapshot *snap, const char *host)
{
	const struct finding *f = snapshot_finding(snap, host, SERVICES_CHECK);

	for (size_t i = 0; f && i < f->item_count; i++) {
		CLEANUP_FREE char *text = xasprintf("%s: %s", f->items[i].name, f->items[i].text);

		if (f->items[i].state == FINDING_SUGGESTION)
			enrol_group(texts, text, host);
	}
}

/* Report what is not monitored, and return the number of hosts that failed. */
static size_t add_unwatched(struct buf *out, const struct enrol *en, const struct snapshot *snap)
{
	CLEANUP(doc_freep) struct doc *texts = doc_new_map();
	size_t failed = 0;
	bool gaps = false;

	for (size_t i = 0; i < en->host_count; i++)
		group_unprobed(texts, snap, en->hosts[i]->name);
	for (size_t i = 0; i < en->host_count; i++) {
		const struct enrol_host *h = en->hosts[i];
		CLEANUP_FREE char *why = xasprintf("failed: %s", h->error.msg);

		if (is_skipped(en, h))
			enrol_group(texts,
				"off, as usual, so it keeps its keys and rights: enrol it when it "
				"is on",
				h->name);
		else if (h->error.code)
			enrol_group(texts, why, h->name);
		failed += h->error.code && !is_skipped(en, h);
		for (size_t k = 0; !h->error.code && k < h->gaps.n; k++, gaps = true)
			enrol_group(texts, h->gaps.v[k], h->name);
	}
	add_groups(out, "Not watched", texts);
	if (gaps)
		buf_adds(out, "  Fix these on the host, or set the params with `opsdeck repo "
			      "edit`. Then enrol again.\n");
	return failed;
}

/* The other rights are those that the summary has named. */
static void add_unconfined(struct buf *out, const struct enrol *en)
{
	CLEANUP(doc_freep) struct doc *texts = doc_new_map();
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		if (why_unconfined(en, h))
			enrol_group(texts, why_unconfined(en, h), h->name);
	add_groups(out, "Rights that were given", texts);
}

static void add_alarms(struct buf *out, const struct enrol *en)
{
	CLEANUP(strs_finish) struct strs channels = {0};
	CLEANUP_FREE char *names = NULL;

	doc_strs(&channels, doc_get(en->clone.server, "channels"));
	names = strs_join(&channels, ", ");
	buf_adds(out, "\nAlarms\n");
	if (doc_get_bool(en->clone.server, "on_demand", false))
		buf_adds(out, "  Nothing is watched after you leave: `sudo opsdeck setup` changes "
			      "that.\n");
	else if (channels.n)
		buf_addf(out,
			"  They go to %s once a problem has lasted two minutes, also after a "
			"logout or reboot.\n",
			names);
	else
		buf_adds(out,
			"  Problems are not reported: `sudo opsdeck setup` asks for a channel.\n");
}

int enrol_report(struct doc **out, struct enrol *en, struct err *e)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	CLEANUP(buf_finish) struct buf text = {.max = (size_t)-1};
	struct doc *hosts;
	size_t failed;

	if (reader_open(&reader, en->options->state, e) || reader_snapshot(reader, &snap, e))
		return -1;
	summary_update(snap, clock_wall(clock_system()));
	*out = doc_new_map();
	doc_set_str(*out, "accepted", snap->accepted);
	doc_set(*out, "hosts", hosts = doc_new_list());
	for (size_t i = 0; i < en->host_count; i++)
		doc_push(hosts, report_host(&text, en->hosts[i], snap));
	out_printf("%s", text.len ? "\nWatched\n" : "");
	add_problems(&text, en, snap);
	failed = add_unwatched(&text, en, snap);
	add_unconfined(&text, en);
	add_pending(&text, en);
	add_alarms(&text, en);
	out_printf("%s\n", buf_str(&text));
	out_suggestions(snap->suggestions, false);
	out_printf("`opsdeck` opens the cockpit.\n");
	if (failed)
		return err_set(e, ERR_FAIL,
			"the enrolment of %zu of %zu failed: run `opsdeck host enrol HOST` once "
			"the host is on or fixed, or else `opsdeck host remove HOST`",
			failed, en->host_count);
	return 0;
}
