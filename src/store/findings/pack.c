#include "config.h"

#include "store/findings/pack.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"

#define METRIC_FIELDS 3
#define ITEM_FIELDS 4
#define COLUMN_FIELDS 6

static void add_field(struct buf *out, const char *s, char end)
{
	for (; s != NULL && *s != '\0'; s++) {
		switch (*s) {
		case '\\':
			buf_add(out, "\\\\", 2);
			break;
		case '\t':
			buf_add(out, "\\t", 2);
			break;
		case '\n':
			buf_add(out, "\\n", 2);
			break;
		default:
			buf_addc(out, *s);
		}
	}
	buf_addc(out, end);
}

/* Replace the decimal point: the store uses a dot, but printf and strtod follow the locale. */
static void set_point(char *s, char from, char to)
{
	char *p = strchr(s, from);

	if (p != NULL)
		*p = to;
}

void pack_metrics(struct buf *out, const struct finding *f)
{
	char value[40];
	size_t i;

	for (i = 0; i < f->metric_count; i++) {
		snprintf(value, sizeof value, "%.17g", f->metrics[i].value);
		set_point(value, localeconv()->decimal_point[0], '.');
		add_field(out, f->metrics[i].name, '\t');
		add_field(out, f->metrics[i].unit, '\t');
		add_field(out, value, '\n');
	}
}

void pack_items(struct buf *out, const struct finding *f)
{
	for (size_t i = 0; i < f->item_count; i++) {
		add_field(out, f->items[i].name, '\t');
		add_field(out, finding_state_name(f->items[i].state), '\t');
		add_field(out, f->items[i].text, '\t');
		add_field(out, f->items[i].values, '\n');
	}
}

void pack_columns(struct buf *out, const struct columns *c)
{
	for (size_t i = 0; i < c->n; i++) {
		add_field(out, c->v[i].view, '\t');
		add_field(out, c->v[i].name, '\t');
		add_field(out, c->v[i].help, '\t');
		buf_addf(out, "%s\t%d\t%s\n", column_unit_name(c->v[i].unit), c->v[i].position,
			c->v[i].of_host ? "host" : "");
	}
}

/* Return the next field (caller frees) and advance *s. *end gets the delimiter: TAB, LF or NUL. */
static char *take_field(const char **s, char *end)
{
	const char *p = *s;
	char *out = xmalloc(strcspn(p, "\t\n") + 1);
	size_t n = 0;

	for (; *p != '\0' && *p != '\t' && *p != '\n'; p++) {
		if (*p == '\\' && !strchr("\t\n", p[1])) {
			p++;
			if (*p == 't')
				out[n++] = '\t';
			else
				out[n++] = *p == 'n' ? '\n' : *p;
		} else {
			out[n++] = *p;
		}
	}
	out[n] = '\0';
	*end = *p;
	*s = *p == '\0' ? p : p + 1;
	return out;
}

/* Split the next line of *s into `count` fields. Return false, and no fields, for any other
 * count. */
static bool take_line(const char **s, char **fields, size_t count)
{
	char end = '\t', *extra;
	size_t n = 0;

	memset(fields, 0, count * sizeof *fields);
	while (end == '\t' && n < count)
		fields[n++] = take_field(s, &end);
	if (n == count && end != '\t')
		return true;
	while (end == '\t') {
		extra = take_field(s, &end);
		free(extra);
	}
	while (n > 0)
		free(fields[--n]);
	return false;
}

void unpack_metrics(struct finding *f, const char *s)
{
	char *fields[METRIC_FIELDS];
	struct metric *m;

	while (s != NULL && *s != '\0') {
		if (!take_line(&s, fields, METRIC_FIELDS))
			continue;
		m = ARR_ADD(f->metrics, f->metric_count, f->metric_cap);
		m->name = fields[0];
		m->unit = fields[1];
		set_point(fields[2], '.', localeconv()->decimal_point[0]);
		m->value = strtod(fields[2], NULL);
		free(fields[2]);
	}
}

void unpack_items(struct finding *f, const char *s)
{
	char *fields[ITEM_FIELDS];
	struct finding_item *it;
	enum finding_state state;

	while (s != NULL && *s != '\0') {
		if (!take_line(&s, fields, ITEM_FIELDS))
			continue;
		it = ARR_ADD(f->items, f->item_count, f->item_cap);
		it->name = fields[0];
		it->state = finding_state_parse(fields[1], &state) ? state : FINDING_UNKNOWN;
		it->text = fields[2];
		it->values = *fields[3] != '\0' ? TAKE(fields[3]) : NULL;
		free(fields[1]);
		free(fields[3]);
	}
}

void unpack_columns(struct columns *c, const char *s)
{
	char *fields[COLUMN_FIELDS];
	struct column *to;

	while (s != NULL && *s != '\0') {
		if (!take_line(&s, fields, COLUMN_FIELDS))
			continue;
		if (!name_is_valid(fields[0]) || !name_is_valid(fields[1])) {
			for (size_t i = 0; i < COLUMN_FIELDS; i++)
				free(fields[i]);
			continue;
		}
		to = ARR_ADD(c->v, c->n, c->cap);
		*to = (struct column){.view = fields[0],
			.name = fields[1],
			.help = fields[2],
			.position = (int)strtol(fields[4], NULL, 10),
			.of_host = *fields[5] != '\0'};
		if (!column_unit_parse(fields[3], &to->unit))
			to->unit = UNIT_TEXT;
		for (size_t i = 3; i < COLUMN_FIELDS; i++)
			free(fields[i]);
	}
}
