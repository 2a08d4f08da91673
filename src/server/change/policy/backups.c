/* Which data a change touches, and what the check backup-coverage knows about its backups. */
#include "config.h"

#include <fnmatch.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/proposal/review.h"
#include "model/guests.h"
#include "base/groups.h"
#include "server/change/policy/internal.h"

#define WORD_SEPARATORS " \t\n\"'`;&|<>()=,:*"

/* A review shows an older backup as a warning. */
#define RECENT_SECONDS (8 * 86400)

static bool is_within(const char *path, const char *directory)
{
	size_t n = strlen(directory);

	while (n && directory[n - 1] == '/')
		n--;
	return !strncmp(path, directory, n) && (!path[n] || path[n] == '/');
}

/* True if the path is in the piece of data, or is a directory above it. */
static bool has_path(const struct doc *piece, const char *path)
{
	CLEANUP(strs_finish) struct strs paths = {0};

	doc_strs(&paths, doc_get(piece, "paths"));
	for (size_t i = 0; path[0] == '/' && path[1] && i < paths.n; i++)
		if (is_within(path, paths.v[i]) || is_within(paths.v[i], path))
			return true;
	return false;
}

static bool has_object(const struct doc *piece, const char *type, const char *object)
{
	CLEANUP(strs_finish) struct strs patterns = {0};
	CLEANUP_FREE char *words = xasprintf("%s %s", type, object);

	doc_strs(&patterns, doc_get(piece, "steps"));
	for (size_t i = 0; i < patterns.n; i++)
		if (str_eq(patterns.v[i], words) || !fnmatch(patterns.v[i], words, 0))
			return true;
	return false;
}

static void add_words(struct strs *words, const char *text)
{
	while (*(text += strspn(text, WORD_SEPARATORS))) {
		size_t n = strcspn(text, WORD_SEPARATORS);

		strs_take(words, xstrndup(text, n));
		text += n;
	}
}

/* What a command does is not known, so it counts as touching whatever its words name. */
static bool command_touches(const struct step *s, const struct doc *piece)
{
	CLEANUP(strs_finish) struct strs words = {0};
	bool after_engine = false;

	for (size_t i = 0; i < s->argv.n; i++) {
		if (has_path(piece, s->argv.v[i]))
			return true;
		add_words(&words, s->argv.v[i]);
	}
	for (size_t i = 0; i < words.n; i++) {
		const char *word = words.v[i],
			   *program = strstr(word, "bin/") ? path_base(word) : word;
		CLEANUP_FREE char *directory = xstrndup(word, (size_t)(path_base(word) - word));

		if (*directory)
			directory[strlen(directory) - 1] = '\0';
		if (has_path(piece, word) || has_object(piece, "compose", word))
			return true;
		/* In `docker exec db psql`, the client is not that of the host's database. */
		if (!after_engine && has_object(piece, "command", program))
			return true;
		if (after_engine && (has_object(piece, "container", word) ||
					    has_object(piece, "volume", word) ||
					    has_object(piece, "compose", directory)))
			return true;
		after_engine =
			after_engine || str_starts(program, "docker") || str_eq(program, "podman");
	}
	return false;
}

static bool step_touches(const struct step *s, const struct doc *piece)
{
	/* These verbs lose no live data. "replace" and "leave" set it aside. */
	static const char *const harmless[] = {"reload", "enable", "discard", "restore", "replace",
		"directory", "mode", "recover", "admit", "dismiss", "send", "receive", "leave",
		NULL};
	CLEANUP(strs_finish) struct strs objects = {0};

	if (s->argv.n)
		return command_touches(s, piece);
	/* A checkout changes only files that its remote has. */
	if (!s->object || str_in(s->verb, harmless) || step_is(s, TYPE_CHECKOUT) ||
		(step_is(s, TYPE_COMPOSE) && str_eq(s->verb, "start")))
		return false;
	/* A step can name several packages. */
	if (s->object[0] != '/')
		add_words(&objects, s->object);
	for (size_t i = 0; i < objects.n; i++)
		if (has_object(piece, s->type, objects.v[i]))
			return true;
	return step_is(s, "compose") ? has_object(piece, s->type, s->object)
				     : has_path(piece, s->object);
}

/* Return the next piece of data, from index *at on, that the change touches on a host; or NULL. */
static const struct doc *next_touched(
	const struct proposal *p, const struct decide_host *h, size_t *at)
{
	const struct doc *data = doc_get(h->coverage, "data");

	while (*at < doc_len(data)) {
		const struct doc *piece = doc_at(data, (*at)++);

		for (size_t i = 0; i < p->step_count; i++)
			if (str_eq(p->steps[i].host, h->host) && step_touches(&p->steps[i], piece))
				return piece;
	}
	return NULL;
}

static bool is_in_no_backup(const struct doc *piece)
{
	return str_eq(doc_get_str(piece, "backed_up", NULL), "no") ||
	       doc_get_bool(piece, "waits", false);
}

char *refuse_unsaved_data(
	const struct decide_input *in, const struct decide_host *h, int64_t limit_ms)
{
	const struct doc *piece;

	for (size_t at = 0; (piece = next_touched(in->p, h, &at));) {
		int64_t newest = doc_get_int(piece, "newest", doc_get_int(piece, "last", 0));

		if (is_in_no_backup(piece) || newest < (in->now_ms - limit_ms) / 1000)
			return xasprintf(
				"%s on %s is in no %s: back it up, and run `opsdeck sweep %s`",
				doc_get_str(piece, "name", "data"), h->host,
				is_in_no_backup(piece) ? "backup"
						       : "known backup that is recent enough",
				h->host);
	}
	return NULL;
}

/* True if a command of the change has a word that usually deletes data. */
static bool deletes_data(const struct proposal *p, const char *host)
{
	static const char *const deleting[] = {"rm", "shred", "truncate", "dd", "wipefs",
		"blkdiscard", "lvremove", "vgremove", "destroy", "rollback", "prune", "dropdb",
		"-delete", "--delete", "--volumes", NULL};
	CLEANUP(strs_finish) struct strs words = {0};

	for (size_t i = 0; i < p->step_count; i++)
		for (size_t k = 0; str_eq(p->steps[i].host, host) && k < p->steps[i].argv.n; k++)
			add_words(&words, p->steps[i].argv.v[k]);
	for (size_t i = 0; i < words.n; i++)
		if (str_in(path_base(words.v[i]), deleting) ||
			str_starts(path_base(words.v[i]), "mkfs"))
			return true;
	return false;
}

/* Return "in BY, under 7h old" and `remark`. The caller frees the result. */
static char *describe_age(const char *by, int64_t last, int64_t now_ms, const char *remark)
{
	long long hours = last < now_ms / 1000 ? (now_ms / 1000 - last) / 3600 + 1 : 1;

	return xasprintf("in %s, under %lld%s old%s", by, hours > 72 ? hours / 24 + 1 : hours,
		hours > 72 ? "d" : "h", remark);
}

/* Say which backup holds a piece of data. The caller frees the result. */
static char *describe_backup(const struct doc *piece, int64_t now_ms)
{
	const char *by = doc_get_str(piece, "by", NULL);
	const char *verdict = doc_get_str(piece, "backed_up", NULL);
	int64_t last = doc_get_int(piece, "last", 0);

	if (is_in_no_backup(piece))
		return xstrdup("in no backup");
	if (!by || last <= 0)
		return xstrdup(doc_get_str(piece, "text", "no backup is known to hold it"));
	return describe_age(by, last, now_ms,
		!verdict		    ? ", perhaps on the same disk"
		: str_eq(verdict, "yes")    ? ""
		: str_eq(verdict, "partly") ? ", but not all of its files"
					    : ", on the same disk");
}

static void add_lines(struct review *out, enum finding_state state, const struct groups *g)
{
	for (size_t i = 0; i < g->n; i++) {
		CLEANUP_FREE char *names = some_names(&g->names[i]);

		if (state == FINDING_OK)
			review_add_key(out, "Backup", SAFE_TEXT, "%s: %s", names, g->texts.v[i]);
		else
			review_add_risk(out, state, "%s: %s", names, g->texts.v[i]);
		review_last(out)->live = true;
	}
}

/* Name the backup of the guest that a step acts on, or runs in. */
static void add_guest(struct groups *held, struct groups *lacking, const struct decide_input *in,
	const struct step *s)
{
	const char *vmid = step_guest(s);
	const struct guest *g = vmid ? guest_on_node(in->snap, s->host, vmid)
				     : guest_confirmed(snapshot_host(in->snap, s->host));
	CLEANUP_FREE char *name =
		vmid ? xasprintf("guest %s on %s", vmid, s->host) : xstrdup(s->host);
	CLEANUP_FREE char *text = NULL;

	/* The host keeps the old contents of files, so most steps need no backup. */
	if (g && g->saved && (vmid || s->argv.n || step_is(s, "package"))) {
		text = describe_age("a backup of the guest", g->saved, in->now_ms,
			guest_backup_is_whole(g) ? "" : ", which leaves out some data");
		groups_add(
			g->saved > in->now_ms / 1000 - RECENT_SECONDS ? held : lacking, text, name);
	} else if (vmid) {
		groups_add(lacking, "in no known backup", name);
	}
}

void add_backup_risks(struct review *out, const struct decide_input *in)
{
	CLEANUP(groups_finish) struct groups lacking = {0}, held = {0};

	for (size_t i = 0; i < in->host_count; i++) {
		const struct decide_host *h = &in->hosts[i];
		const struct doc *piece;

		for (size_t at = 0; (piece = next_touched(in->p, h, &at));) {
			const char *name = doc_get_str(piece, "name", "data");
			CLEANUP_FREE char *with_host = xasprintf("%s on %s", name, h->host);
			CLEANUP_FREE char *text = describe_backup(piece, in->now_ms);
			bool is_recent =
				doc_get_int(piece, "last", 0) > in->now_ms / 1000 - RECENT_SECONDS;

			groups_add(is_recent ? &held : &lacking, text,
				in->host_count > 1 ? with_host : name);
		}
		/* The check knows neither all data of a host, nor each file of the data. */
		if (deletes_data(in->p, h->host))
			groups_add(&lacking,
				"a command may delete data for which no backup is known", h->host);
	}
	for (size_t i = 0; in->snap && i < in->p->step_count; i++)
		add_guest(&held, &lacking, in, &in->p->steps[i]);
	add_lines(out, FINDING_WARN, &lacking);
	add_lines(out, FINDING_OK, &held);
}
