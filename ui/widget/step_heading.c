#include "config.h"

#include "ui/widget/step_heading.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"

enum { TYPE, VERB, OBJECT, FIRST_PARAM };

static const char *const phrases[][2] = {
	{"package upgrade all", "upgrade all packages"},
	{"package upgrade security", "install the security updates"},
	{"package full-upgrade all", "fully upgrade all packages"},
	{"package refresh all", "refresh the package lists"},
	{"package revert all", "take back an update of packages"},
	{"reboot host if-needed", "reboot if that is needed"},
	{"reboot host now", "reboot now"},
};

/* The start of a step, and the words before and after its object. */
static const char *const verbs[][3] = {
	{"compose update ", "update", ""},
	{"compose patch ", "patch", ""},
	{"compose up ", "bring up the project", ""},
	{"compose start ", "start the project", ""},
	{"checkout pull ", "take new commits into", ""},
	{"checkout reset ", "take", " back"},
	{"secret fetch ", "get the secret", ""},
	{"backup recover ", "restore the project", ""},
	{"backup admit ", "let the recovery log in to", ""},
	{"backup dismiss ", "end the login to", ""},
};

/* Append what the first three words say. False if there is no better way to say it. */
static bool add_action(struct buf *out, char *const *w)
{
	static const char *const nouns[] = {"file", "unit", "container", "package", nullptr};
	CLEANUP_FREE char *start = xasprintf("%s %s %s", w[TYPE], w[VERB], w[OBJECT]);

	for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
		if (str_eq(start, phrases[i][0])) {
			buf_adds(out, phrases[i][1]);
			return true;
		}
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
		if (str_starts(start, verbs[i][0])) {
			buf_addf(out, "%s %s%s", verbs[i][1], w[OBJECT], verbs[i][2]);
			return true;
		}
	if (!str_in(w[TYPE], nouns))
		return false;
	buf_addf(out, "%s %s %s", w[VERB], w[TYPE], w[OBJECT]);
	return true;
}

/* Append a list of images with commas between them, without their digests. */
static void add_images(struct buf *out, const char *list)
{
	for (; *list; list += strcspn(list, ","), list += *list == ',') {
		buf_add(out, list, strcspn(list, "@,"));
		buf_adds(out, strchr(list, ',') ? ", " : "");
	}
}

/* The address of a repository has %2F for the slashes that a clean path would not have. */
static void decode_slashes(char *at)
{
	for (; (at = strstr(at, "%2F")); *at = '/')
		memmove(at + 1, at + strlen("%2F"), strlen(at + strlen("%2F")) + 1);
}

static bool add_params(struct buf *out, const struct strs *words)
{
	/* These only identify the versions that the step's lines show. */
	static const char *const serial_numbers[] = {"offer", "update", nullptr};
	/* A recovery's own key, and what the project was. The review of its start shows the result.
	 */
	static const char *const of_recovery[] = {"public", "secrets", "project", "files", "env",
		"services", "volumes", "databases", nullptr};
	CLEANUP(buf_finish) struct buf rest = {};

	for (size_t i = FIRST_PARAM; i < words->n; i++) {
		char *name = words->v[i], *value = strchr(name, '=');
		bool is_end;

		if (!value)
			return false;
		*value++ = '\0';
		if (str_eq(words->v[TYPE], "backup"))
			decode_slashes(value);
		is_end = str_eq(name, "from") || str_eq(name, "to");
		if (is_end && str_eq(words->v[TYPE], "compose")) {
			buf_addf(out, " %s ", name);
			add_images(out, value);
		} else if (is_end && str_eq(words->v[TYPE], "checkout")) {
			buf_addf(out, " %s commit %.12s", name, value);
		} else if (str_eq(name, "images") && str_eq(words->v[TYPE], "backup")) {
			buf_addf(&rest, "%s%s ", rest.len ? ", " : " (", name);
			add_images(&rest, value);
		} else if (!(str_eq(words->v[TYPE], "package") && str_in(name, serial_numbers)) &&
			   !(str_eq(words->v[TYPE], "backup") && str_in(name, of_recovery))) {
			buf_addf(&rest, "%s%s %s", rest.len ? ", " : " (", name, value);
		}
	}
	buf_addf(out, "%s%s", buf_str(&rest), rest.len ? ")" : "");
	return true;
}

char *step_heading(const char *heading)
{
	const char *number_end = strstr(heading, ". "), *colon = strstr(heading, ": ");
	CLEANUP(strs_finish) struct strs words = {};
	CLEANUP(buf_finish) struct buf out = {};

	if (!colon || !number_end || number_end > colon)
		return xstrdup(heading);
	buf_add(&out, heading, (size_t)(colon + 2 - heading));
	strs_split(&words, colon + 2, ' ');
	return words.n >= FIRST_PARAM && add_action(&out, words.v) && add_params(&out, &words)
		       ? buf_take(&out)
		       : xstrdup(heading);
}
