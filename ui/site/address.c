#include "config.h"

#include "ui/site/address.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/strs.h"

static const char *const types[ADDRESS_TYPE_COUNT] = {
	[ADDRESS_HOME] = "home",
	[ADDRESS_HOST] = "host",
	[ADDRESS_PROPOSAL] = "proposal",
	[ADDRESS_FINDING] = "finding",
	[ADDRESS_DIFF] = "diff",
	[ADDRESS_GRAPH] = "graph",
	[ADDRESS_RAW] = "raw",
	[ADDRESS_RUNBOOK] = "runbook",
};

static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";

static void add_part(struct buf *out, const char *text)
{
	buf_addc(out, '/');
	for (; *text; text++)
		if (strchr(plain, *text))
			buf_addc(out, *text);
		else
			buf_addf(out, "%%%02X", (unsigned char)*text);
}

static const char *without_site(const char *name)
{
	return strchr(name, '/') ? strchr(name, '/') + 1 : name;
}

char *address_format(enum address_type type, const struct subject *about)
{
	struct buf out = {0};

	buf_adds(&out, types[type]);
	if (type != ADDRESS_HOME)
		add_part(&out,
			without_site(type == ADDRESS_PROPOSAL ? about->proposal : about->host));
	if (type >= ADDRESS_FINDING)
		add_part(&out, about->check);
	if (type >= ADDRESS_FINDING && !str_empty(about->item))
		add_part(&out, about->item);
	return buf_take(&out);
}

/* Percent-decode the text in place. False if it has a NUL or a byte that should be encoded. */
static bool decode(char *text)
{
	char *to = text;

	for (; *text; text++) {
		if (*text == '%' && isxdigit((unsigned char)text[1]) &&
			isxdigit((unsigned char)text[2])) {
			*to = (char)strtol((const char[]){text[1], text[2], '\0'}, NULL, 16);
			text += 2;
		} else {
			*to = strchr(plain, *text) ? *text : '\0';
		}
		if (!*to++)
			return false;
	}
	*to = '\0';
	return true;
}

static bool is_proposal(const char *id)
{
	long long n;

	return str_starts(id, "P-") && str_int(id + 2, 1, INT32_MAX, &n);
}

static bool read_parts(enum address_type type, struct subject *about, char *const *v, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!decode(v[i]))
			return false;
	if (type == ADDRESS_HOME)
		return n == 0;
	if (type == ADDRESS_PROPOSAL) {
		subject_copy(about, &(struct subject){.proposal = v[0]});
		return n == 1 && is_proposal(v[0]);
	}
	if (type == ADDRESS_HOST ? n != 1 : n != 2 && n != 3)
		return false;
	subject_copy(about,
		&(struct subject){.host = v[0], .check = v[1], .item = n == 3 ? v[2] : NULL});
	return name_is_valid(about->host) && (!about->check || name_is_valid(about->check));
}

int address_parse(enum address_type *type, struct subject *about, const char *text, struct err *e)
{
	CLEANUP(strs_finish) struct strs parts = {0};

	*about = (struct subject){0};
	strs_split(&parts, text, '/');
	for (*type = 0; parts.n && *type < ADDRESS_TYPE_COUNT; ++*type)
		if (str_eq(parts.v[0], types[*type]) &&
			read_parts(*type, about, parts.v + 1, parts.n - 1))
			return 0;
	return err_set(e, ERR_INPUT,
		"--open needs a page such as host/web1, diff/web1/sudoers or proposal/P-4, not "
		"%.80s",
		text);
}
