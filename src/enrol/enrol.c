#include "config.h"

#include "enrol/enrol.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/mem.h"
#include "client/client.h"
#include "client/sign.h"
#include "console/out.h"
#include "enrol/steps.h"
#include "model/snapshot.h"
#include "model/summary.h"
#include "store/read.h"

static bool any_left(const struct enrol *en)
{
	return enrol_next(en, &(size_t){0});
}

/* ---- looking ---- */

static int survey(struct enrol *en, struct err *e)
{
	if (enrol_choose(en, e))
		return -1;
	out_printf("Enrolling %zu host%s. You can leave with ^C and run this again. opsdeck will:\n"
		   "  1. log in as your own ssh does, and look at what runs there\n"
		   "  2. show what it would write to fleet.yml and install, and ask you\n"
		   "  3. install that, commit fleet.yml, and check the hosts\n"
		   "  4. show what is there, and ask whether to adopt it as the reference\n",
		en->host_count, en->host_count == 1 ? "" : "s");
	fflush(stdout);
	return enrol_log_in(en, e) || enrol_plan(en, e) ? -1 : enrol_check_commit(en, e);
}

/* Show the difference to the accepted file, so that edits by hand are seen too. */
static bool show_fleet(struct buf *out, const struct enrol *en)
{
	CLEANUP(strmap_finish) struct strmap files = {0};

	strmap_set(&files, "fleet.yml", buf_str(&en->new_text));
	return clone_diff(out, &en->clone, &files);
}

static void show_notes(struct buf *out, const struct enrol *en)
{
	CLEANUP(doc_freep) struct doc *notes = doc_new_map();
	const struct enrol_host *h;
	const char *last = NULL;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		for (size_t k = 0; k < h->notes.n; k++)
			enrol_group(notes, h->notes.v[k], h->name);
	for (size_t i = 0; i < doc_len(notes); i++) {
		const char *hosts = doc_str(doc_value(notes, i));

		if (!str_eq(hosts, last))
			buf_addf(out, "\n--- notes on %s\n", hosts);
		buf_addf(out, "* %s\n", doc_key(notes, i));
		last = hosts;
	}
}

static void show_hosts(struct buf *out, const struct enrol *en)
{
	buf_addc(out, '\n');
	for (size_t i = 0; i < en->host_count; i++) {
		const struct enrol_host *h = en->hosts[i];
		CLEANUP_FREE char *tags = h->error.code ? NULL : strs_join(&h->host->tags, ", ");

		if (tags)
			buf_addf(out, "%s: as %s; tags: %s\n", h->name,
				h->host->user[IDENTITY_READ], *tags ? tags : "none");
		else
			buf_addf(out, "%s: left out: %s\n", h->name, h->error.msg);
	}
}

static int confirm(struct enrol *en, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	bool edits = show_fleet(&text, en), installs = enrol_show_install(&text, en);

	show_notes(&text, en);
	show_hosts(&text, en);
	return clone_confirm(&text, "\nType yes to make the changes above:", "yes",
		en->options->assume_yes || !(edits || installs), e);
}

/* ---- changing ---- */

static struct doc *host_args(const struct enrol *en)
{
	struct doc *args = doc_new_map(), *hosts = doc_new_list();
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		doc_push_str(hosts, h->name);
	doc_set(args, "hosts", hosts);
	return args;
}

static int sweep(const struct enrol *en, struct err *e)
{
	return client_call(en->clone.client, REQUEST_SWEEP, host_args(en), NULL, NULL, NULL, e);
}

static struct doc *key_lines(const struct enrol *en)
{
	struct doc *list = doc_new_list();
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		for (enum identity id = 0; id < IDENTITY_COUNT; id++) {
			CLEANUP_FREE char *line = enrol_key_line(en, h, id);

			if (line)
				doc_push_str(list, line);
		}
	return list;
}

/* Adopt only what has no reference yet, and our own keys: a second run must not hide drift. */
static int adopt(struct enrol *en, struct err *e)
{
	CLEANUP(doc_freep) struct doc *review = NULL, *result = NULL;
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *args = host_args(en);

	doc_set_bool(args, "missing", true);
	doc_set(args, "keys", key_lines(en));
	if (client_call(en->clone.client, REQUEST_REVIEW_ADOPT, args, NULL, NULL, &review, e))
		return -1;
	if (!doc_get_int(review, "files", 0))
		return 0;
	buf_adds(
		&text, "\nThis is on the hosts now. Once you adopt it, any difference is drift.\n");
	if (out_add_review(&text, review, e))
		return -1;
	if (clone_confirm(&text, "\nType adopt to commit this as the reference:", "adopt",
		    en->options->assume_yes, NULL)) {
		out_printf("Nothing was adopted. `opsdeck drift adopt` can take single hosts and "
			   "checks.\n");
		return 0;
	}
	args = doc_new_map();
	doc_set_str(args, "review_hash", doc_get_str(review, "review_hash", ""));
	doc_set_str(args, "reason",
		"Written by `opsdeck host enrol`: the state in which the hosts were found.");
	if (sign_call(
		    en->clone.client, REQUEST_ADOPT, args, en->clone.dir, NULL, NULL, &result, e) ||
		sweep(en, e))
		return -1;
	return clone_pull(&en->clone, e);
}

static int change(struct enrol *en, struct err *e)
{
	if (confirm(en, e))
		return -1;
	enrol_install(en);
	if (!any_left(en))
		return 0;
	/*
	 * If a host is already in the server's fleet, send its key last. Until then the server does
	 * not try the old login there, which would be logged as an attack.
	 */
	if (enrol_make_fleet(en, e) || enrol_give_keys(en, true, e) || enrol_commit(en, e) ||
		enrol_give_keys(en, false, e))
		return -1;
	out_printf("fleet.yml is accepted at %.12s. Checking the hosts ...\n", en->clone.head.tip);
	fflush(stdout);
	return sweep(en, e) ? -1 : adopt(en, e);
}

/* ---- the result ---- */

/* With --all, a host that is usually off may stay as it is. */
static bool is_skipped(const struct enrol *en, const struct enrol_host *h)
{
	return en->options->all && h->host && h->host->usually_off &&
	       (h->error.code == ERR_UNREACHABLE || h->error.code == ERR_TIMEOUT);
}

/* Print a host's line, and return the same for --json. */
static struct doc *report_host(
	const struct enrol *en, struct enrol_host *h, const struct snapshot *snap)
{
	struct doc *d = doc_new_map(), *counts = doc_new_map();
	int count[FINDING_STATE_COUNT] = {0};

	for (size_t i = 0; i < snap->host_count; i++)
		if (!h->error.code && str_eq(snap->hosts[i].name, h->name) && snap->hosts[i].error)
			err_set(&h->error, ERR_UNREACHABLE,
				"you can log in, but opsdeck cannot: %s", snap->hosts[i].error);
	for (size_t i = 0; !h->error.code && i < snap->finding_count; i++)
		if (str_eq(snap->findings[i].host, h->name))
			count[snap->findings[i].state]++;
	if (is_skipped(en, h))
		out_printf("%s: off, as usual, so it keeps its keys and rights: enrol it when it "
			   "is on",
			h->name);
	else
		out_printf(
			"%s: %s%s", h->name, h->error.code ? "failed: " : "enrolled", h->error.msg);
	for (int i = 0; i < FINDING_SUGGESTION; i++) {
		const char *state = finding_state_name((enum finding_state)i);

		doc_set_int(counts, state, count[i]);
		if (count[i])
			out_printf(", %d %s", count[i], state);
	}
	out_printf("\n");
	doc_set_str(d, "host", h->name);
	doc_set_bool(d, "enrolled", !h->error.code);
	doc_set_str(d, "error", h->error.code ? h->error.msg : NULL);
	doc_set_strs(d, "notes", &h->notes);
	doc_set(d, "findings", counts);
	return d;
}

static int report_hosts(struct doc **out, struct enrol *en, struct err *e)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	struct snapshot *snap;
	struct doc *hosts;
	size_t failed = 0;

	if (reader_open(&reader, en->options->state, e) || reader_snapshot(reader, &snap, e))
		return -1;
	summary_update(snap, clock_wall(clock_system()));
	*out = doc_new_map();
	doc_set_str(*out, "accepted", snap->accepted);
	doc_set(*out, "hosts", hosts = doc_new_list());
	out_printf("\n");
	for (size_t i = 0; i < en->host_count; i++) {
		doc_push(hosts, report_host(en, en->hosts[i], snap));
		failed += en->hosts[i]->error.code && !is_skipped(en, en->hosts[i]);
	}
	out_suggestions(snap->suggestions);
	snapshot_free(snap);
	if (failed)
		return err_set(e, ERR_FAIL,
			"%zu of %zu failed: fix the cause, then run `opsdeck host enrol HOST`",
			failed, en->host_count);
	out_printf("\n`opsdeck` opens the cockpit, and `opsdeck status --all` lists what was "
		   "found.\n");
	return 0;
}

int enrol_run(struct doc **report, struct client *client, const struct enrol_options *options,
	struct err *e)
{
	CLEANUP(enrol_finish) struct enrol en = {0};

	*report = NULL;
	if (enrol_init(&en, client, options, e) || survey(&en, e) ||
		(any_left(&en) && change(&en, e)))
		return -1;
	return report_hosts(report, &en, e);
}
