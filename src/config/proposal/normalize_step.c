#include "config.h"

#include "config/proposal/normalize_step.h"

#include <string.h>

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
