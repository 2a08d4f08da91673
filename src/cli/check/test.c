#include "config.h"

#include "cli/check/test.h"

#include <stdlib.h>
#include <string.h>

#include "cli/check/directory.h"
#include "cli/check/sample.h"
#include "cli/check/sample_files.h"
#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/yaml.h"
#include "config/finding_json.h"
#include "judge/compare/types.h"
#include "judge/worker/oneshot.h"
#include "model/finding/values.h"
#include "model/fleet/check.h"

struct tester {
	FILE *out;
	struct judge_worker *worker;
	struct check check;
	int bad, broken, good;
};

static void report_failure(struct tester *t, const char *sample, const char *text)
{
	fprintf(t->out, "%s/%s: %s\n", t->check.name, sample, text);
}

/* A map must have the expected keys and may have others; everything else must be equal. */
static bool matches_expected(const struct doc *expected, const struct doc *got)
{
	if (doc_type(expected) != DOC_MAP)
		return doc_equal(expected, got);
	for (size_t i = 0; i < doc_len(expected); i++)
		if (!matches_expected(doc_value(expected, i), doc_get(got, doc_key(expected, i))))
			return false;
	return doc_type(got) == DOC_MAP;
}

static bool compare(
	struct tester *t, const char *sample, const struct doc *expected, const struct doc *got)
{
	bool same = true;

	for (size_t i = 0; i < doc_len(expected); i++) {
		const char *key = doc_key(expected, i);
		CLEANUP(buf_finish) struct buf text = {0};

		if (matches_expected(doc_value(expected, i), doc_get(got, key)))
			continue;
		same = false;
		buf_addf(&text, "%s differs\n  expected ", key);
		json_write(&text, doc_value(expected, i));
		buf_adds(&text, "\n  got      ");
		json_write(&text, doc_get(got, key));
		report_failure(t, sample, buf_str(&text));
	}
	return same;
}

static struct doc *metrics_of(const struct finding *f)
{
	struct doc *map = doc_new_map();

	for (size_t i = 0; i < f->metric_count; i++)
		doc_set(map, f->metrics[i].name, doc_new_real(f->metrics[i].value));
	return map;
}

/* Convert a finding's column values to a map. Each is a number, a text, or a map of both. */
static struct doc *values_of(const char *values)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	struct doc *map = doc_new_map();
	struct value v;

	strs_split(&lines, values ? values : "", '\n');
	for (size_t i = 0; i < lines.n; i++) {
		lines.v[i][strcspn(lines.v[i], "\t")] = '\0';
		if (values_get(values, lines.v[i], &v))
			doc_set(map, lines.v[i], value_to_doc(&v));
	}
	return map;
}

static struct doc *item_values_of(const struct finding *f)
{
	struct doc *map = doc_new_map();

	for (size_t i = 0; i < f->item_count; i++)
		if (f->items[i].values)
			doc_set(map, f->items[i].name, values_of(f->items[i].values));
	return map;
}

static struct doc *diff_of(const struct finding *f)
{
	struct doc *list = doc_new_list();
	CLEANUP(diff_freep) struct diff *diff = diff_from_json(f->diff);
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(strs_finish) struct strs lines = {0};

	if (diff)
		diff_unified(&text, diff);
	strs_split(&lines, buf_str(&text), '\n');
	for (size_t i = 0; i + 1 < lines.n; i++)
		doc_push_str(list, lines.v[i]);
	return list;
}

/* Convert a finding to the format of a sample's `expected`. */
static struct doc *result_to_doc(const struct finding *f)
{
	struct doc *d = doc_new_map(), *facts = NULL;
	CLEANUP(doc_freep) struct doc *columns = item_values_of(f);

	doc_set_str(d, "state", finding_state_name(f->state));
	if (f->condition != CONDITION_NONE)
		doc_set_str(d, "condition", finding_condition_name(f->condition));
	doc_set_str(d, "summary", f->summary);
	if (f->item_count)
		doc_set(d, "items", finding_items_to_doc(f));
	if (doc_len(columns))
		doc_set(d, "columns", TAKE(columns));
	if (f->values)
		doc_set(d, "host_columns", values_of(f->values));
	if (f->metric_count)
		doc_set(d, "metrics", metrics_of(f));
	if (f->diff)
		doc_set(d, "diff", diff_of(f));
	if (f->valid_until_ms)
		doc_set(d, "valid_until", time_to_doc(f->valid_until_ms));
	if (f->facts && !json_read(&facts, f->facts, strlen(f->facts), "facts", NULL))
		doc_set(d, "facts", facts);
	return d;
}

/* ---- what must hold for every sample ---- */

static bool holds_secret(const struct judge_answer *a, const char *secret)
{
	const struct finding *f = &a->finding;

	if ((f->summary && strstr(f->summary, secret)) || (f->facts && strstr(f->facts, secret)) ||
		(f->diff && strstr(f->diff, secret)) || (f->values && strstr(f->values, secret)))
		return true;
	for (size_t i = 0; i < f->item_count; i++)
		if (strstr(f->items[i].text, secret) || strstr(f->items[i].name, secret) ||
			(f->items[i].values && strstr(f->items[i].values, secret)))
			return true;
	for (size_t i = 0; i < a->sample_count; i++)
		if (strstr(a->samples[i].out, secret) || strstr(a->samples[i].err, secret))
			return true;
	return false;
}

static bool check_redaction(struct tester *t, const char *name, const struct check_sample *s,
	const struct judge_answer *a)
{
	for (size_t i = 0; i < s->secrets.n; i++)
		if (holds_secret(a, s->secrets.v[i])) {
			report_failure(t, name, "a secret was not redacted");
			return false;
		}
	return true;
}

/* Test that a sample shows no drift against a reference that was made from that same sample. */
static bool check_adoption(struct tester *t, const char *name, const struct check_sample *s,
	const struct judge_answer *first)
{
	struct judge_request again = s->request;
	CLEANUP(judge_answer_finish) struct judge_answer second = {0};
	CLEANUP_FREE struct reference_file *refs = NULL;
	bool good;

	if (!first->adopted_count)
		return true;
	again.refs = refs = xcalloc(first->adopted_count + s->request.ref_count, sizeof *refs);
	memcpy(refs, first->adopted, first->adopted_count * sizeof *refs);
	again.ref_count = first->adopted_count;
	for (size_t i = 0; i < s->request.ref_count; i++)
		if (str_eq(s->request.refs[i].path, JUDGE_OWN_SUDOERS))
			refs[again.ref_count++] = s->request.refs[i];
	judge_worker_run(t->worker, &again, &second);
	good = second.finding.state != FINDING_DRIFT &&
	       second.finding.condition != CONDITION_NO_REFERENCE;
	if (!good)
		report_failure(t, name, second.finding.summary);
	return good;
}

static bool is_stable(
	struct tester *t, const char *name, const struct check_sample *s, const struct doc *got)
{
	CLEANUP(judge_answer_finish) struct judge_answer answer = {0};
	CLEANUP(doc_freep) struct doc *again = NULL;
	bool good;

	judge_worker_run(t->worker, &s->request, &answer);
	again = result_to_doc(&answer.finding);
	good = doc_equal(again, got);
	if (!good)
		report_failure(
			t, name, "the result changed when the sample was judged a second time");
	return good;
}

/* If the sample expects nothing yet, print the finding for the author to check and save. */
static bool check_expected(struct tester *t, const struct sample_file *file, const struct doc *got)
{
	const struct doc *expected = doc_get(file->yaml, "expected");
	CLEANUP(buf_finish) struct buf text = {0};

	if (!expected) {
		yaml_write(&text, got);
		fprintf(t->out,
			"%s/%s: the sample has no `expected`; the actual result is:\n%s---\n",
			t->check.name, file->name, buf_str(&text));
		return false;
	}
	if (!doc_get(expected, "state") || !doc_get(expected, "summary")) {
		report_failure(t, file->name, "the expected finding must have state and summary");
		return false;
	}
	return compare(t, file->name, expected, got);
}

static void run_sample(struct tester *t, const struct sample_file *file)
{
	const char *name = file->name;
	CLEANUP(judge_answer_finish) struct judge_answer answer = {0};
	struct check_sample sample = {0};
	CLEANUP(doc_freep) struct doc *got = NULL;
	struct err e = {0};

	if (file->error || check_sample_read(&sample, t->check.name, file->yaml, file->path, &e)) {
		report_failure(t, name, file->error ? file->error : e.msg);
		t->broken++;
	} else {
		bool good;

		judge_worker_run(t->worker, &sample.request, &answer);
		got = result_to_doc(&answer.finding);
		good = check_expected(t, file, got);
		/* Run every test even after a failure, so that all errors are reported. */
		good = check_redaction(t, name, &sample, &answer) && good;
		good = is_stable(t, name, &sample, got) && good;
		good = check_adoption(t, name, &sample, &answer) && good;
		t->good += good;
		t->bad += !good;
	}
	check_sample_finish(&sample);
}

static void run_samples(struct tester *t, const char *dir)
{
	CLEANUP(sample_files_finish)
	struct sample_files files = sample_files_read(dir, t->check.name);

	if (!files.n) {
		fprintf(t->out, "%s: no samples: write them into %s/%s/samples.yml\n",
			t->check.name, dir, t->check.name);
		t->broken++;
	}
	for (size_t i = 0; i < files.n; i++)
		run_sample(t, &files.v[i]);
}

static int run_check(const char *dir, const char *name, FILE *out)
{
	struct tester t = {.out = out};
	struct err e = {0};

	if (check_dir_read(&t.check, dir, name, &e) ||
		(!t.check.builtin && judge_worker_new(&t.worker, &t.check, &e))) {
		fprintf(out, "%s: %s\n", name, e.msg);
		t.broken++;
	} else if (t.check.builtin) {
		fprintf(out, "%s: built in, judged by the server\n", name);
	} else {
		run_samples(&t, dir);
		fprintf(out, "%s: %d of %d samples as expected\n", name, t.good,
			t.good + t.bad + t.broken);
	}
	judge_worker_free(t.worker);
	check_finish(&t.check);
	return t.broken ? 2 : t.bad > 0;
}

int check_test_main(const struct strs *names, const char *dir, FILE *out)
{
	CLEANUP(strs_finish) struct strs all = {0};
	struct err e = {0};
	int status = 0;

	if (check_dir_names(&all, dir, names, &e)) {
		fprintf(out, "%s\n", e.msg);
		return 2;
	}
	for (size_t i = 0; i < all.n; i++) {
		int one = run_check(dir, all.v[i], out);
		status = one > status ? one : status;
	}
	return status;
}
