#include "config.h"

#include "config/proposal/normalize_step.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/redact/redact.h"
#include "model/proposal/proposal.h"

/* List a file's [secret:NAME] names in a step parameter, for the review and boundary to check. */
static void name_secrets(struct step *s)
{
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP_FREE char *list = NULL;

	for (const char *at = s->content; at && (at = strstr(at, SECRET_NAMED)); at++) {
		size_t n = redact_named(at, strlen(at));
		CLEANUP_FREE char *name =
			n ? xstrndup(at + strlen(SECRET_NAMED), n - strlen(SECRET_NAMED "]"))
			  : NULL;

		if (name && !strs_has(&names, name))
			strs_add(&names, name);
	}
	list = strs_join(&names, ",");
	if (names.n)
		strmap_set(&s->params, "secrets", list);
}

/* Add a missing final newline to the content of `file set`, which works on whole lines. */
static void end_last_line(struct step *s)
{
	CLEANUP_FREE char *old = NULL;

	if (!str_eq(s->verb, "set") || !s->content_len || strlen(s->content) != s->content_len ||
		str_ends(s->content, "\n"))
		return;
	old = s->content;
	s->content = xasprintf("%s\n", old);
	s->content_len++;
}

void step_normalize_file(struct step *s)
{
	end_last_line(s);
	name_secrets(s);
}

void step_normalize_unit(struct step *s)
{
	CLEANUP_FREE char *name = xstrdup(s->object);
	const char *dot = name ? strrchr(name, '.') : NULL;

	/* A type has only letters, unlike the end of "php8.2-fpm". */
	if (!name || (dot && !dot[strspn(dot, ".abcdefghijklmnopqrstuvwxyz")]))
		return;
	free(s->object);
	s->object = xasprintf("%s.service", name);
}

void step_decode_blanks(char *path)
{
	for (char *at = path; at && (at = strstr(at, "%20")); *at = ' ')
		memmove(at + 1, at + strlen("%20"), strlen(at + strlen("%20")) + 1);
}

/* True for a slash that a clean path would not have, as in "ssh://host/./repo/". */
static bool is_unclean_slash(const char *word, const char *at)
{
	return *at == '/' && at > word && (at[-1] == '/' || at[-1] == '.' || !at[1]);
}

char *step_encode_word(const struct step *s, const char *key, char *word)
{
	bool is_url = str_eq(key, "repository");
	struct buf out = {0};

	/* The runner takes no word that ends with a slash. */
	if (step_is(s, "guest") && str_eq(key, "disk") && str_eq(word, "/"))
		str_set(&word, "rootfs");
	if (str_empty(word) || !(step_is(s, TYPE_BACKUP) || str_eq(key, "media")))
		return word;

	for (const char *at = word; *at; at++) {
		unsigned char byte = (unsigned char)*at;

		if (is_url ? is_unclean_slash(word, at) : byte == ' ' || byte == '\\' || byte > 127)
			buf_addf(&out, "%%%02X", byte);
		else
			buf_addc(&out, *at);
	}
	free(word);
	return buf_take(&out);
}
