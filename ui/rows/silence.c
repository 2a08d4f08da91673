/* The list of silences and exceptions, and the marking of silenced rows in other lists. */
#include "config.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#include "base/buf.h"
#include "base/mem.h"
#include "store/read.h"
#include "ui/rows/rows.h"

static void add_time(struct buf *out, const char *word, int64_t ms)
{
	time_t at = (time_t)(ms / 1000);
	char text[48];
	struct tm tm;

	if (localtime_r(&at, &tm) && strftime(text, sizeof text, "%Y-%m-%d %H:%M", &tm))
		buf_addf(out, " %s %s", word, text);
}

static void add_until(struct buf *out, const struct silence *s)
{
	if (s->begins_later)
		add_time(out, "from", s->from_ms);
	if (s->until_ms != SILENCE_FOREVER)
		add_time(out, "until", s->until_ms);
}

char *rows_silence_text(const struct silence *s)
{
	struct buf text = {0};

	buf_adds(&text, silence_table[s->type].done);
	if (s->who)
		buf_addf(&text, " by %s", s->who);
	add_until(&text, s);
	buf_addf(&text, ": %s", s->reason);
	return buf_take(&text);
}

void rows_show_silence(struct row *r, const struct finding *f, const struct rows_input *in)
{
	enum silence_type type = r->state == FINDING_EXCEPTED ? SILENCE_EXCEPTION
				 : f->host_silenced	      ? SILENCE_HOSTS
							      : SILENCE_FINDING;
	struct silence *list;
	char *old = r->right;
	size_t n;

	if (type == SILENCE_FINDING && (!f->silenced || r->state == FINDING_OK))
		return;
	r->dim = true;
	r->right = str_empty(old) ? xstrdup(silence_table[type].done)
				  : xasprintf("%s %s", old, silence_table[type].done);
	free(old);
	if (!in->reader || reader_silences(in->reader, f->host, f->check, &list, &n, NULL))
		return;
	for (size_t i = 0; i < n; i++)
		if (list[i].type == type) {
			free(r->status);
			r->status = rows_silence_text(&list[i]);
		}
	silences_free(list, n);
}

static void silence_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct silence *list;
	size_t n;

	(void)source;
	if (!in->reader || reader_silences(in->reader, NULL, NULL, &list, &n, NULL))
		return;
	for (size_t i = 0; i < n; i++) {
		const struct silence *s = &list[i];
		char *id = xasprintf("S-%" PRId64, s->id);
		struct row *r = list_add(l, id);
		struct buf text = {0};

		silence_scope(&text, s);
		r->name = buf_take(&text);
		r->text = xstrdup(s->reason);
		buf_adds(&text, s->begins_later ? "begins" : silence_table[s->type].done);
		if (s->begins_later)
			add_time(&text, "on", s->from_ms);
		else
			add_until(&text, s);
		r->right = buf_take(&text);
		r->status = rows_silence_text(s);
		r->subject = (struct subject){.type = SUBJECT_SILENCE,
			.name = id,
			.host = s->hosts.n == 1 && !s->tags.n ? xstrdup(s->hosts.v[0]) : NULL,
			.check = s->checks.n == 1 ? xstrdup(s->checks.v[0]) : NULL};
	}
	silences_free(list, n);
}

const struct rows_source rows_silences = {
	.name = "silences",
	.aliases = "exceptions",
	.title = "Silences",
	.empty = "there are no silences or exceptions",
	.help = "silences and exceptions in force",
	.rows = silence_rows,
	.at_site = true,
};
