/* Exports findings and metrics in Prometheus's format, for node_exporter's textfile collector. */
#include "config.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/safe.h"
#include "cli/commands/show/show.h"
#include "model/snapshot.h"
#include "model/pending_decisions.h"

static void add_family(struct buf *out, const char *name, const char *help)
{
	buf_addf(out, "# HELP opsdeck_%s %s\n# TYPE opsdeck_%s gauge\n", name, help, name);
}

/* Append a label as valid UTF-8: one invalid byte makes node_exporter drop the whole file. */
static void add_label(struct buf *out, const char *name, const char *value)
{
	CLEANUP(buf_finish) struct buf safe = {0};

	safe_text(&safe, value, strlen(value), SAFE_TEXT);
	buf_addf(out, ",%s=\"", name);
	for (const char *s = buf_str(&safe); *s; s++) {
		if (strchr("\"\\\n", *s))
			buf_addc(out, '\\');
		buf_addc(out, *s == '\n' ? 'n' : *s);
	}
	buf_addc(out, '"');
}

/* Append a metric's name with its host and check labels. The caller adds the closing brace. */
static void begin_series(struct buf *out, const char *name, const struct finding *f)
{
	buf_addf(out, "opsdeck_%s{host=\"%s\",check=\"%s\"", name, f->host, f->check);
}

static void add_totals(struct buf *out, const struct snapshot *s)
{
	add_family(out, "last_sweep_timestamp_seconds", "End of the last sweep.");
	buf_addf(out, "opsdeck_last_sweep_timestamp_seconds %lld\n",
		(long long)s->sweep.last_ended_ms / 1000);
	add_family(out, "estate_state", "1 for the current overall state of all hosts.");
	buf_addf(out, "opsdeck_estate_state{state=\"%s\"} 1\n", finding_state_name(s->state));
	add_family(out, "hosts", "Hosts by their worst finding.");
	for (enum finding_state i = 0; i < FINDING_SUGGESTION; i++)
		buf_addf(out, "opsdeck_hosts{state=\"%s\"} %zu\n", finding_state_name(i),
			s->states[i]);
	add_family(out, "proposals_waiting", "Proposals that wait for a decision.");
	buf_addf(out, "opsdeck_proposals_waiting %zu\n", pending_count_proposals(s));
}

static void add_findings(struct buf *out, const struct snapshot *s)
{
	add_family(out, "finding_state", "1 for the current state of a finding.");
	for (size_t i = 0; i < s->finding_count; i++) {
		begin_series(out, "finding_state", &s->findings[i]);
		buf_addf(out, ",state=\"%s\"} 1\n", finding_state_name(s->findings[i].state));
	}
	add_family(out, "finding_silenced", "1 if silenced or excepted.");
	for (size_t i = 0; i < s->finding_count; i++) {
		begin_series(out, "finding_silenced", &s->findings[i]);
		buf_addf(out, "} %d\n", finding_is_silenced(&s->findings[i]));
	}
	add_family(out, "finding_timestamp_seconds", "When the check last ran.");
	for (size_t i = 0; i < s->finding_count; i++) {
		begin_series(out, "finding_timestamp_seconds", &s->findings[i]);
		buf_addf(out, "} %lld\n", (long long)s->findings[i].at_ms / 1000);
	}
}

static void add_metrics(struct buf *out, const struct finding *f)
{
	CLEANUP(strs_finish) struct strs written = {0};

	for (size_t i = 0; i < f->metric_count; i++) {
		const struct metric *m = &f->metrics[i];
		struct buf labels = {0};

		add_label(&labels, "name", m->name);
		add_label(&labels, "unit", m->unit ? m->unit : "");
		/* Skip a host's duplicate metric names, which Prometheus forbids. */
		if (isfinite(m->value) && !strs_has(&written, buf_str(&labels))) {
			begin_series(out, "metric", f);
			buf_addf(out, "%s} %.15g\n", buf_str(&labels), m->value);
		}
		strs_take(&written, buf_take(&labels));
	}
}

int prometheus_write(struct cmd *c, const char *file, struct err *e)
{
	/* Lift the buffer's size limit, because node_exporter rejects a truncated file. */
	CLEANUP(buf_finish) struct buf text = {.max = SIZE_MAX / 4};
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (cmd_snapshot(c, &s, e))
		return -1;
	add_totals(&text, s);
	add_findings(&text, s);
	add_family(&text, "metric", "The latest value of a check's metric.");
	for (size_t i = 0; i < s->finding_count; i++)
		add_metrics(&text, &s->findings[i]);
	if (*file)
		return file_write(file, text.data, text.len, 0644, e);
	fputs(buf_str(&text), stdout);
	return 0;
}
