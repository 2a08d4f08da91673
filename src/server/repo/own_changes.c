#include "config.h"

#include "server/repo/own_changes.h"

#include <arpa/inet.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/redact/redact.h"
#include "server/state/core.h"
#include "server/state/lost_key.h"
#include "server/repo/exposed.h"
#include "config/manifest.h"
#include "config/references.h"
#include "judge/judge.h"
#include "judge/compare/compare.h"

/*
 * Append the lines of an authorized_keys that are not the server's. The server's lines are listed
 * in `only` or, if `only` is NULL, have opsdeck's key comment.
 */
static void add_other_keys(struct buf *out, const char *text, const struct strs *only)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		const char *line = lines.v[i];
		bool ours = only ? strs_has(only, line)
				 : str_ends(line, " " KEY_COMMENT "read") ||
					    str_ends(line, " " KEY_COMMENT "apply");

		if (*line && !ours)
			buf_addf(out, "%s\n", line);
	}
}

static bool differs_by_keys(
	const char *path, const char *old, const char *new, const struct strs *ours)
{
	CLEANUP(buf_finish) struct buf before = {0}, after = {0};

	if (!str_eq(path_base(path), "authorized_keys") || (!*old && !*new))
		return false;
	add_other_keys(&before, old, NULL);
	add_other_keys(&after, new, ours);
	return str_eq(buf_str(&before), buf_str(&after));
}

/* True if the file is root-owned and in the home of an opsdeck account, as after enrolment. */
static bool is_in_new_home(const struct manifest_entry *e)
{
	return strstr(e->path, "/opsdeck-") && !e->uid && !e->gid && e->mode == 0644;
}

/* Drop the reference of opsdeck-jump's keys if enrolment has removed that account. */
static void drop_jump_keys(
	struct strmap *out, struct manifest *kept, const struct manifest *live, const char *check)
{
	static const char path[] = "home/opsdeck-jump/.ssh/authorized_keys";
	CLEANUP_FREE char *below = path_join(check, path);

	if (manifest_get(kept, path) && !manifest_get(live, path)) {
		manifest_remove(kept, path);
		strmap_set(out, below, NULL);
	}
}

/* Return a reference with tokens for the values that it still has in the clear. Caller frees. */
static char *hidden_text(const struct server_core *core, const struct reference_file *ref)
{
	CLEANUP_FREE char *path = path_join("refs", ref->path);
	struct buf text = {0};

	exposed_hide(&text, core, path, ref->data, ref->len);
	return buf_take(&text);
}

void own_changes_find(struct strmap *out, const struct server_core *core, const char *host,
	const char *check, const struct judge_answer *answer, const struct strs *key_lines,
	const struct strs *new_watch)
{
	CLEANUP_FREE char *name = path_join(check, "MANIFEST"), *lost = lost_key_tokens(core, host);
	const struct reference_file *list =
		reference_files_find(answer->adopted, answer->adopted_count, name);
	CLEANUP(manifest_finish) struct manifest kept = {0}, live = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	if (!list || manifest_read(&live, list->data, list->len, name, NULL) ||
		!refs_manifest(&kept, core->refs, host, check))
		return;
	for (const struct manifest_entry *e = live.entries; e && e < live.entries + live.count;
		e++) {
		CLEANUP_FREE char *below = path_join(check, e->path),
				  *path = path_join(host, below);
		const struct manifest_entry *was = manifest_get(&kept, e->path);
		const struct reference_file *old = refs_find(core->refs, path),
					    *new = reference_files_find(
						    answer->adopted, answer->adopted_count, below);
		CLEANUP_FREE char *hidden = old ? hidden_text(core, old) : NULL;
		CLEANUP_FREE char *absolute = xasprintf("/%s", e->path);

		if (!new || strlen(new->data) != new->len || (old && str_eq(old->data, new->data)))
			continue;
		if ((!was && strs_has(new_watch, absolute)) ||
			differs_by_keys(e->path, old ? old->data : "", new->data, key_lines) ||
			(old && was && str_eq(was->copy, e->copy) &&
				redact_equal_but(old->data, new->data, lost))) {
			strmap_set(out, below, new->data);
			if (!was || is_in_new_home(e))
				manifest_put(&kept, e);
		} else if (was && str_eq(hidden, new->data)) {
			strmap_set(out, below, new->data);
			manifest_set_copy(&kept.entries[was - kept.entries], e->copy);
		}
	}
	drop_jump_keys(out, &kept, &live, check);
	buf_adds(&text, MANIFEST_HEAD);
	manifest_write(&text, &kept);
	if (out->keys.n)
		strmap_set(out, name, text.data);
}

char *own_changes_add_login(const struct server_core *core, const char *host,
	const struct judge_answer *answer, const char *entry)
{
	CLEANUP_FREE char *path = path_join(host, "logins");
	const struct reference_file *old = refs_find(core->refs, path);
	const char *blank = entry ? strchr(entry, ' ') : NULL;
	CLEANUP(strs_finish) struct strs changes = {0};
	struct in6_addr address;
	struct buf text = {0};

	if (!old)
		old = reference_files_find(answer->adopted, answer->adopted_count, "logins");
	if (!old || !blank || !str_eq(answer->finding.check, "logins") || strpbrk(entry, "\r\n") ||
		(inet_pton(AF_INET, blank + 1, &address) != 1 &&
			inet_pton(AF_INET6, blank + 1, &address) != 1))
		return NULL;
	strs_addf(&changes, "+%s", entry);
	compare_lines_patch(&text, old->data, old->len, &changes);
	return buf_take(&text);
}
