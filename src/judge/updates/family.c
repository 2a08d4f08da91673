#include "config.h"

#include "judge/updates/family.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/mem.h"
#include "base/strs.h"
#include "judge/updates/series.h"

#define BATCH_MAX 16 /* images in one step, whose params, output and time are limited */

static const char *text_of(const struct doc *map, const char *key)
{
	return doc_get_str(map, key, "");
}

static const char *answered_version(const struct doc *image)
{
	return text_of(doc_get(image, "answer"), "version");
}

/* True if the registry has not been asked about the image yet, or the last try has failed. */
static bool lacks_answer(const struct doc *image)
{
	const struct doc *answer = doc_get(image, "answer");

	return !update_flag(image, "unasked") &&
	       (doc_type(answer) != DOC_MAP || update_flag(answer, "error"));
}

/* Return the repository without the parts that Docker adds by itself; borrowed. */
static const char *short_path(const struct doc *image)
{
	const char *path = text_of(image, "repository");

	path += str_starts(path, "docker.io/") ? strlen("docker.io/") : 0;
	return path + (str_starts(path, "library/") ? strlen("library/") : 0);
}

/* Images without a publisher, which are Docker's official ones, often share a short version by
 * chance. */
char *family_name(const struct doc *image)
{
	const char *path = short_path(image), *version = answered_version(image);
	size_t publisher = (size_t)(update_base_name(path) - path), dots = 0;
	CLEANUP_FREE char *of_tag = series_of_tag(text_of(image, "tag"));
	char *family;

	if (!*version && lacks_answer(image))
		version = of_tag;
	for (const char *at = version; *at; at++)
		dots += *at == '.';
	if (dots < (publisher ? 1U : 2U))
		return xasprintf("alone %s", text_of(image, "image"));
	family = xasprintf("family %.*s\1%s", (int)publisher, path, version);
	/* Sort publishers by the parts of their paths. */
	for (char *slash = family; (slash = strchr(slash, '/'));)
		*slash = '\2';
	return family;
}

static bool share_first_word(const char *a, const char *b)
{
	size_t n = strcspn(a, "-_");

	return n == strcspn(b, "-_") && !strncmp(a, b, n);
}

/*
 * A tag like v3 or release says too little, so the names must show one application as well:
 * x/photos-server:v3 and x/photos-worker:v3-cuda. Versions that are known to differ disprove that.
 */
static bool share_application(const struct doc *a, const struct doc *b)
{
	const char *path = short_path(a), *other = short_path(b);
	const char *name = update_base_name(path), *other_name = update_base_name(other);
	size_t publisher = (size_t)(name - path);

	if (!str_eq(answered_version(a), answered_version(b)) &&
		(*answered_version(a) || !lacks_answer(a)) &&
		(*answered_version(b) || !lacks_answer(b)))
		return false;
	return publisher && publisher == (size_t)(other_name - other) &&
	       !strncmp(path, other, publisher) && share_first_word(name, other_name) &&
	       share_first_word(text_of(a, "tag"), text_of(b, "tag")) && !update_flag(b, "unasked");
}

/* Each included file may have an env file of its own, with the same names. */
static bool share_variable(const struct doc *a, const struct doc *b)
{
	return *text_of(a, "variable") && str_eq(text_of(a, "variable"), text_of(b, "variable")) &&
	       str_eq(text_of(a, "variable_in"), text_of(b, "variable_in"));
}

/* True if an update of one image may have to go together with that of the other. */
static bool are_related(const struct doc *a, const struct doc *b)
{
	CLEANUP_FREE char *one = family_name(a), *other = family_name(b);

	return str_eq(one, other) || share_variable(a, b) || share_application(a, b) ||
	       share_application(b, a);
}

/* True if an image has a ready candidate for the same offer as `u`, with its tag or version. */
static bool can_follow(const struct running_image *image, const struct update *u, const char *key)
{
	for (size_t i = 0; i < image->candidates.n; i++) {
		const struct update *own = &image->candidates.v[i];

		if (update_is_ready(own) && update_is_major(own) == update_is_major(u) &&
			str_eq(text_of(own->given, key), text_of(u->given, key)))
			return true;
	}
	return false;
}

/*
 * A new digest behind a tag like v3 can be a new version. So it waits for a relative whose own new
 * digest waits, or is not known. The rebuild of an exact version concerns no other image.
 */
static bool holds_digest(const struct running_image *other, const struct update *u)
{
	bool waits = lacks_answer(other->given);

	for (size_t i = 0; i < other->candidates.n; i++) {
		if (!update_keeps_tag(&other->candidates.v[i]))
			continue;
		if (update_is_ready(&other->candidates.v[i]))
			return false;
		waits = true;
	}
	return waits && !series_patch_prefix(u->from);
}

/* True if the candidate `u` of an image must wait for another image. */
static bool must_wait(const struct running_image *image, const struct update *u,
	const struct running_image *other)
{
	bool same_variable = share_variable(image->given, other->given);
	bool same_family = str_eq(image->family, other->family) ||
			   share_application(image->given, other->given);

	if (same_variable && !update_keeps_tag(u))
		return !can_follow(other, u, "tag");
	if (same_family && !str_eq(text_of(u->given, "version"), answered_version(u->image)))
		return !can_follow(other, u, "version");
	return (same_variable || same_family) && update_keeps_tag(u) && holds_digest(other, u);
}

static char *explain_wait(const struct doc *image, const struct doc *other)
{
	const char *name = update_base_name(text_of(other, "repository"));
	const char *why = lacks_answer(other) ? "about which the registry has not answered"
					      : "which cannot go to that version yet";

	if (share_variable(image, other))
		return xasprintf("it shares %s with %s, %s; to go ahead, change the tag yourself",
			text_of(image, "variable"), name, why);
	return xasprintf(
		"it moves together with %s, %s; to go ahead, change the tag yourself", name, why);
}

/* Hold back the candidates of one image that must wait. Return true if there were any. */
static bool hold_back(struct running_image *images, size_t n, size_t at, struct strs *texts)
{
	struct running_image *image = &images[at];
	bool has_held = false;

	for (size_t k = 0; k < image->candidates.n; k++) {
		struct update *u = &image->candidates.v[k];

		for (size_t i = 0; i < n && update_is_ready(u); i++) {
			char *why;

			if (i == at || !must_wait(image, u, &images[i]))
				continue;
			u->why_not = why = explain_wait(image->given, images[i].given);
			strs_take(texts, why);
			has_held = true;
		}
	}
	return has_held;
}

void family_keep_together(struct running_image *images, size_t n, struct strs *texts)
{
	/* An image that must wait holds back its other relatives in turn. */
	for (bool has_held = true; has_held;) {
		has_held = false;
		for (size_t i = 0; i < n; i++)
			has_held = hold_back(images, n, i, texts) || has_held;
	}
}

/* Divide the ready updates, either the major or the routine ones, into batches. Relatives stay in
 * one. */
static void assign_batches(struct updates *l, bool major)
{
	CLEANUP_FREE size_t *queue = xcalloc(l->n + 1, sizeof *queue);
	CLEANUP_FREE bool *is_left = xcalloc(l->n + 1, sizeof *is_left);
	size_t batch = 0, size = 0;

	for (size_t i = 0; i < l->n; i++)
		is_left[i] = update_is_ready(&l->v[i]) && update_is_major(&l->v[i]) == major;
	for (size_t first = 0; first < l->n; first++) {
		size_t n = 0;

		if (!is_left[first])
			continue;
		is_left[queue[n++] = first] = false;
		for (size_t at = 0; at < n; at++)
			for (size_t i = first; i < l->n; i++)
				if (is_left[i] && are_related(l->v[queue[at]].image, l->v[i].image))
					is_left[queue[n++] = i] = false;
		if (size && size + n > BATCH_MAX) {
			batch++;
			size = 0;
		}
		size += n;
		for (size_t at = 0; at < n; at++)
			l->v[queue[at]].batch = batch;
	}
}

void family_assign_batches(struct updates *chosen)
{
	assign_batches(chosen, false);
	assign_batches(chosen, true);
}

void family_keep_first_batch(struct updates *patches, const struct updates *chosen)
{
	size_t kept = 0;

	for (size_t i = 0; i < patches->n; i++) {
		bool is_later = false;

		for (const struct update *u = chosen->v; u < chosen->v + chosen->n; u++)
			is_later = is_later || (u->image == patches->v[i].image && u->batch &&
						       !update_is_major(u));
		if (!is_later)
			patches->v[kept++] = patches->v[i];
	}
	patches->n = kept;
}
