#include "config.h"

#include "config/check/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "config/check/columns.h"
#include "config/check/commands.h"
#include "config/check/params.h"
#include "model/fleet/inspect_topic.h"

/* ---- keys ---- */

const char *const check_keys_top[] = {"title", "about", "system", "source", "list", "applies",
	"from", "every", "view", "columns", "steps", "commands", "logs", "facts", "rules", "ok",
	"items", "metrics", "baseline", "valid_until", "fail_after", "recover_after", "verify",
	"runbook", "builtin", "detect", "params", "roles", NULL};
const char *const check_keys_applies[] = {"tags", "groups", NULL};
const char *const check_keys_rule[] = {"when", "state", "say", NULL};
const char *const check_keys_metric[] = {"name", "unit", "value", "full", NULL};
const char *const check_keys_baseline[] = {"type", "from", "root", "follows", NULL};
const char *const check_keys_detect[] = {"paths", "units", "script", NULL};

int check_read_roles(const struct load *l, const struct doc *top, unsigned *roles)
{
	/* In the order of enum check_role. */
	static const char *const names[] = {
		"resolver", "cluster", "system", "independent", "voter", "quorum-device", NULL};
	CLEANUP(strs_finish) struct strs given = {0};

	if (load_names(l, top, "the check", "roles", false, &given))
		return -1;
	for (size_t i = 0; i < given.n; i++)
		if (!str_in(given.v[i], names))
			return load_err(l, load_item(top, "roles", i),
				"a role must be resolver, cluster, voter, quorum-device, "
				"system or independent");
	for (size_t i = 0; names[i]; i++)
		*roles |= (unsigned)strs_has(&given, names[i]) << i;
	return 0;
}

/* ---- logs ---- */

static bool begins_with_placeholder(const struct check *c, const char *text)
{
	for (size_t i = 0; i < c->columns.n; i++) {
		CLEANUP_FREE char *placeholder = xasprintf("{%s}", c->columns.v[i].name);

		if (str_starts(text, placeholder))
			return true;
	}
	return str_starts(text, CHECK_LOGS_ITEM) || str_starts(text, CHECK_LOGS_STEM) ||
	       (str_starts(text, "{" CHECK_HIDDEN_PREFIX) && strchr(text, '}'));
}

static bool is_log_entry(const struct check *c, const char *entry)
{
	for (const char *s = strchr(entry, '{'); s; s = strchr(s + 1, '{'))
		if (!begins_with_placeholder(c, s))
			return false;
	return inspect_topic_of_log(entry);
}

static int read_logs(struct check_reader *r, const struct doc *top)
{
	static const struct load_text logs = {.key = "logs",
		.max = 200,
		.want = "journal, container-log or log, and a name that may contain {item}, "
			"{stem} or {COLUMN}"};

	if (load_texts(&r->l, top, "the check", &logs, true, &r->c->logs))
		return -1;
	for (size_t i = 0; i < r->c->logs.n; i++)
		if (!is_log_entry(r->c, r->c->logs.v[i]))
			return load_err(&r->l, doc_get(top, "logs"),
				"each of the check's logs must be %s", logs.want);
	return 0;
}

/* ---- judging ---- */

#define PROGRAM_MAX ((size_t)64 * 1024)

/* Check that a jq program is a string. The worker compiles it later. */
static int read_program(const struct check_reader *r, const struct doc *d, const char *what,
	const char *key, bool required)
{
	struct load_text t = {.key = key,
		.required = true,
		.max = PROGRAM_MAX,
		.lines = true,
		.want = "a jq program"};
	CLEANUP_FREE char *text = NULL;

	if (!required && !doc_get(d, key))
		return 0;
	return load_text(&r->l, d, what, &t, &text);
}

static int read_rules(const struct check_reader *r, const struct doc *top)
{
	static const char *const states[] = {"ok", "warn", "crit", "unknown", "drift", NULL};
	const struct doc *list;

	if (load_list(&r->l, top, "the check", "rules", &list))
		return -1;
	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *d = doc_at(list, i);
		int state = -1;
		char what[32];

		snprintf(what, sizeof what, "rule %zu", i + 1);
		if (doc_only_keys(d, r->l.name, what, check_keys_rule, r->l.e) ||
			read_program(r, d, what, "when", true) ||
			read_program(r, d, what, "say", true) ||
			load_choice(&r->l, d, what, "state", states, &state))
			return -1;
		if (state < 0)
			return load_err(&r->l, d,
				"%s has no state: add \"state: warn\" or \"state: crit\"", what);
	}
	return 0;
}

static int read_metrics(const struct check_reader *r, const struct doc *top)
{
	static const char *const units[] = {"bytes", "seconds", "ratio", "count", "celsius", NULL};
	const struct doc *list;
	CLEANUP(strs_finish) struct strs names = {0};

	if (load_list(&r->l, top, "the check", "metrics", &list))
		return -1;
	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *d = doc_at(list, i);
		CLEANUP_FREE char *text = NULL;
		char what[32];
		int unit = 0;

		snprintf(what, sizeof what, "metric %zu", i + 1);
		if (doc_only_keys(d, r->l.name, what, check_keys_metric, r->l.e) ||
			load_name(&r->l, d, what, "name", true, &text) ||
			load_choice(&r->l, d, what, "unit", units, &unit) ||
			read_program(r, d, what, "value", true))
			return -1;
		if (doc_get(d, "full") && !(doc_real(doc_get(d, "full")) > 0))
			return load_err(&r->l, doc_get(d, "full"),
				"`full` in %s must be a number above 0", what);
		if (strs_has(&names, text))
			return load_err(&r->l, d, "metric %s appears twice: remove one", text);
		strs_take(&names, TAKE(text));
	}
	return 0;
}

static int read_follows(struct check_reader *r, const struct doc *d)
{
	bool ok = !d || (doc_type(d) == DOC_MAP && r->c->baseline == BASELINE_LINES);

	for (size_t i = 0; ok && i < doc_len(d); i++) {
		ok = doc_str(doc_value(d, i));
		if (ok)
			strmap_set(&r->c->follows, doc_key(d, i), doc_str(doc_value(d, i)));
	}
	if (ok)
		return 0;
	return load_err(&r->l, d,
		"`follows` requires \"type: lines\", and is a map like {\"unit enable *\": "
		"\"{name}\"}, from the steps of a change to the lines that they may alter");
}

static int read_baseline(struct check_reader *r, const struct doc *top)
{
	static const char *const types[] = {"lines", "tree", NULL};
	const struct doc *d = doc_get(top, "baseline");
	const struct check_command *from;
	int type = -1;

	if (!d)
		return 0;
	if (doc_only_keys(d, r->l.name, "baseline", check_keys_baseline, r->l.e) ||
		load_choice(&r->l, d, "baseline", "type", types, &type) ||
		read_program(r, d, "baseline", "from", true))
		return -1;
	if (type < 0)
		return load_err(
			&r->l, d, "baseline has no type: add \"type: lines\" or \"type: tree\"");
	r->c->baseline = type ? BASELINE_TREE : BASELINE_LINES;
	from = check_find_command(r->c, doc_str(doc_get(d, "from")));
	if (type &&
		(!from ||
			(from->read != READ_TAR && !(from->read == READ_WATCH && r->c->watches)) ||
			from->each))
		return load_err(&r->l, doc_get(d, "from"),
			"a tree baseline needs a command with \"read: tar\", which \"%.64s\" is "
			"not",
			doc_str(doc_get(d, "from")));
	return read_follows(r, doc_get(d, "follows"));
}

static int read_judgement(struct check_reader *r, const struct doc *top)
{
	if (r->c->builtin)
		return 0;
	if (read_program(r, top, "the check", "facts", true) || read_rules(r, top) ||
		read_program(r, top, "the check", "ok", false) ||
		read_program(r, top, "the check", "items", false) ||
		read_program(r, top, "the check", "valid_until", false) || read_metrics(r, top) ||
		read_baseline(r, top))
		return -1;
	if (!doc_len(doc_get(top, "rules")) && !doc_get(top, "items") &&
		r->c->baseline == BASELINE_NONE)
		return load_err(&r->l, top,
			"the check judges nothing, so it could never fail: add rules, items or a "
			"baseline");
	return 0;
}

/* ---- detect ---- */

#define PATHS_MAX 16

static bool is_unit_name(const char *s)
{
	return *s != '-' &&
	       !s[strspn(
		       s, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.@-")] &&
	       (str_ends(s, ".service") || str_ends(s, ".socket"));
}

static int read_detect(struct check_reader *r, const struct doc *top)
{
	const struct doc *d = doc_get(top, "detect");
	struct load_text path = {.key = "paths",
		.required = !doc_get(d, "script"),
		.max = 1024,
		.ok = path_is_clean_absolute,
		.want = "a clean absolute path"};
	struct load_text unit = {.key = "units",
		.max = 128,
		.ok = is_unit_name,
		.want = "the full name of a service or socket"};
	struct buf text = {0};

	if (!d)
		return 0;
	if (doc_only_keys(d, r->l.name, "detect", check_keys_detect, r->l.e))
		return -1;
	if (load_texts(&r->l, d, "detect", &path, true, &r->c->detect_paths) ||
		load_texts(&r->l, d, "detect", &unit, true, &r->c->detect_units) ||
		(doc_get(d, "script") && check_read_script(r, d, "detect", &r->c->detect_script)))
		return -1;
	if (r->c->detect_script && r->c->command_count && r->c->commands[0].script) {
		shell_assign(&text, "command_script", r->c->commands[0].script);
		buf_adds(&text, r->c->detect_script);
		free(r->c->detect_script);
		r->c->detect_script = buf_take(&text);
	}
	if (r->c->detect_paths.n > PATHS_MAX)
		return load_err(
			&r->l, d, "`detect` in the check has more than %d paths", PATHS_MAX);
	return 0;
}

/* ---- the whole check ---- */

static int read_applies(struct check_reader *r, const struct doc *top)
{
	const struct doc *d = doc_get(top, "applies");

	if (check_read_place(&r->l, top, "the check", &r->c->on_bastion))
		return -1;
	if (str_eq(doc_str(d), "everywhere")) {
		r->c->everywhere = true;
		return 0;
	}
	if (doc_type(d) != DOC_MAP || !doc_len(d))
		return load_err(&r->l, load_place(top, "applies"),
			"`applies` must be everywhere, {tags: [...]} or {groups: [...]}");
	if (doc_only_keys(d, r->l.name, "applies", check_keys_applies, r->l.e) ||
		load_names(&r->l, d, "applies", "tags", false, &r->c->tags))
		return -1;
	return load_names(&r->l, d, "applies", "groups", false, &r->c->groups);
}

static int read_numbers(struct check_reader *r, const struct doc *top)
{
	int64_t fail = 1, recover = 1, list = 0;

	r->c->every_ms = 60 * 1000;
	if (load_duration(
		    &r->l, top, "the check", "every", EVERY_MIN_S, EVERY_MAX_S, &r->c->every_ms) ||
		load_int(&r->l, top, "the check", "fail_after", 1, 100, &fail) ||
		load_int(&r->l, top, "the check", "recover_after", 1, 100, &recover) ||
		load_int(&r->l, top, "the check", "list", 1, 5, &list))
		return -1;
	r->c->fail_after = (int)fail;
	r->c->recover_after = (int)recover;
	r->c->list = (int)list;
	return 0;
}

/*
 * A frequent check without a reference probably watches a running service. By default, give the
 * service time to start, and make sure that it stays up.
 */
static int read_verify(struct check_reader *r, const struct doc *top)
{
	static const char *const keys[] = {"within", "stays", "after", NULL};
	static const struct load_text after = {
		.key = "after", .max = 200, .want = "a shell pattern"};
	const struct doc *verify = doc_get(top, "verify");

	if (!doc_get(top, "baseline") && r->c->every_ms <= 300000)
		r->c->verify = (struct patience){.within_ms = 30000, .stays_ms = 10000};
	if (!verify)
		return 0;
	if (doc_only_keys(verify, r->l.name, "verify", keys, r->l.e) ||
		load_text(&r->l, verify, "verify", &after, &r->c->verifies))
		return -1;
	return load_patience(&r->l, verify, "verify", &r->c->verify);
}

static int read_params(struct check_reader *r, const struct doc *top)
{
	const struct doc *declared = doc_get(top, "params");

	if (!declared)
		return 0;
	r->c->params = json_text(declared);
	return params_read(&r->l, declared);
}

static int read_top(struct check_reader *r, const struct doc *top)
{
	struct load_text title = {.key = "title",
		.required = true,
		.max = 80,
		.want = "what is watched, in a few words"};
	struct load_text about = {.key = "about",
		.required = true,
		.max = 4096,
		.lines = true,
		.want = "what it watches and why"};
	struct load_text system = {
		.key = "system", .max = 64, .want = "the name of the system that is watched"};
	struct load_text source = {.key = "source",
		.max = 1024,
		.want = "the source code and version that the check was compared with"};

	r->c->runbook = xstrdup(r->c->name);
	if (doc_only_keys(top, r->l.name, "the check", check_keys_top, r->l.e) ||
		load_text(&r->l, top, "the check", &title, &r->c->title) ||
		load_text(&r->l, top, "the check", &about, &r->c->about) ||
		load_text(&r->l, top, "the check", &system, &r->c->system) ||
		load_text(&r->l, top, "the check", &source, &r->c->upstream) ||
		load_name(&r->l, top, "the check", "runbook", false, &r->c->runbook) ||
		load_bool(&r->l, top, "the check", "builtin", &r->c->builtin) ||
		read_applies(r, top) || check_read_roles(&r->l, top, &r->c->roles) ||
		read_numbers(r, top) || read_verify(r, top) || read_params(r, top) ||
		check_read_commands(r, top) || columns_read(&r->l, top, r->c) ||
		read_logs(r, top) || read_detect(r, top))
		return -1;
	return read_judgement(r, top);
}

int check_read(struct check *out, const char *check_name, const char *text, size_t n,
	const char *source, check_file_fn *file, void *arg, struct err *e)
{
	struct check_reader r = {.l = {.name = source, .e = e}, .c = out, .file = file, .arg = arg};
	struct buf body = {0};
	char digest[SHA256_HEX];
	CLEANUP(doc_freep) struct doc *top = NULL;
	int rc;

	*out = (struct check){0};
	if (!name_is_valid(check_name))
		return err_set(e, ERR_INPUT,
			"%s: \"%.64s\" cannot be a check's name: use " NAME_WANT, source,
			check_name);
	if (yaml_read(&top, text, n, source, e))
		return -1;
	out->name = xstrdup(check_name);
	out->source = xstrdup(source);
	buf_add(&r.hashed, text, n);
	rc = read_top(&r, top);
	json_write(&body, top);
	out->body = buf_take(&body);
	out->uses_previous = strstr(out->body, "$previous");
	out->uses_hosts = strstr(out->body, "$params.opsdeck_hosts");
	out->uses_failed = strstr(out->body, "$params.opsdeck_failed");
	out->uses_retired = strstr(out->body, "$params.opsdeck_retired");
	out->uses_excepted = strstr(out->body, "$params.opsdeck_excepted");
	out->uses_wording = strstr(out->body, "$params.opsdeck_wording");
	out->uses_checkouts = strstr(out->body, "$params.opsdeck_checkouts");
	out->uses_unchosen = strstr(out->body, "$params.opsdeck_unchosen");
	sha256_hex(digest, buf_str(&r.hashed), r.hashed.len);
	out->digest = xstrdup(digest);
	buf_finish(&r.hashed);
	if (rc)
		check_finish(out);
	return rc;
}

int check_read_groups(
	const char *text, size_t n, const char *source, const struct fleet *f, struct err *e)
{
	const struct load l = {.name = source, .e = e};
	const struct doc *applies;
	CLEANUP(strs_finish) struct strs groups = {0};
	CLEANUP(doc_freep) struct doc *top = NULL;

	if (yaml_read(&top, text, n, source, e))
		return -1;
	applies = doc_get(top, "applies");
	if (load_names(&l, applies, "applies", "groups", false, &groups))
		return -1;
	for (size_t i = 0; i < groups.n; i++)
		if (!strs_has(&f->groups, groups.v[i]))
			return load_err(&l, load_item(applies, "groups", i),
				"the check applies to the group \"%.64s\", which is not in "
				"fleet.yml",
				groups.v[i]);
	return 0;
}
