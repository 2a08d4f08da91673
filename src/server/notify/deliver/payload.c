#include "config.h"

#include "server/notify/deliver/payload.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "model/finding/message.h"
#include "server/notify/deliver/secret_file.h"
#include "io/http.h"

/* Limits in bytes. Discord allows 256 and 4096 characters, ntfy 4096 bytes, and Slack 4000. */
#define TITLE_MAX 250
#define TEXT_MAX 3700
#define MAIL_TEXT_MAX ((size_t)256 << 10)
#define ID_MAX 64
#define CUT "..."

#define DISCORD_SILENT 4096 /* Discord's message flag SUPPRESS_NOTIFICATIONS */
#define ZERO_WIDTH_SPACE "\xe2\x80\x8b"
#define MAIL_DOMAIN "opsdeck.invalid"
#define MAIL_COLUMNS 72
#define MAIL_WORD_BYTES 36

/* The escape sequence for each ASCII character in a service's markup; NULL if none is needed. */
struct escapes {
	const char *of[128];
};

static const struct escapes plain = {{NULL}};
static const struct escapes discord_title = {{['\\'] = "\\\\",
	['*'] = "\\*",
	['_'] = "\\_",
	['~'] = "\\~",
	['`'] = "\\`",
	['|'] = "\\|",
	['['] = "\\[",
	['<'] = "\\<"}};
static const struct escapes discord_code = {{['`'] = "'"}};
/* Escape @ and links too: Mattermost and Rocket.Chat interpret a plain @all and [text](URL). */
static const struct escapes slack = {{
	['&'] = "&amp;",
	['<'] = "&lt;",
	['>'] = "&gt;",
	['`'] = "'",
	['@'] = ("@" ZERO_WIDTH_SPACE),
	[']'] = ("]" ZERO_WIDTH_SPACE),
}};

/* Return at most `max` bytes of the escaped text, cut between characters. Caller frees. */
static char *escape_and_truncate(const struct buf *text, size_t max, const struct escapes *escapes)
{
	struct buf out = {0};
	size_t n;

	for (size_t i = 0; i < text->len; i += n) {
		const char *other;
		int32_t cp;

		n = safe_decode(text->data + i, text->len - i, &cp);
		other = cp >= 0 && cp < 128 ? escapes->of[cp] : NULL;
		if (out.len + (other ? strlen(other) : n) + strlen(CUT) > max) {
			buf_adds(&out, CUT);
			break;
		}
		if (other)
			buf_adds(&out, other);
		else
			buf_add(&out, text->data + i, n);
	}
	return buf_take(&out);
}

static char *get_title(const struct doc *m, const struct escapes *escapes)
{
	const char *estate = doc_get_str(m, "estate", NULL), *own = doc_get_str(m, "title", "");
	CLEANUP_FREE char *title = estate ? xasprintf("%s: %s", estate, own) : xstrdup(own);
	CLEANUP(buf_finish) struct buf one_line = {0};

	safe_text(&one_line, title, strlen(title), SAFE_TEXT);
	return escape_and_truncate(&one_line, TITLE_MAX, escapes);
}

/* Return a message's escaped body. Most services need a body, so the title is the fallback. */
static char *get_text(const struct doc *m, bool brief, size_t max, const struct escapes *escapes)
{
	const char *text = doc_get_str(m, "text", "");
	size_t n = strlen(text);
	CLEANUP(buf_finish) struct buf safe = {0};

	while (n && text[n - 1] == '\n')
		n--;
	if (brief || !n)
		return get_title(m, escapes);
	safe_lines(&safe, text, n, SAFE_TEXT);
	return escape_and_truncate(&safe, max, escapes);
}

/* Return the prefix of the message's id that is safe in a header. The caller frees the result. */
static char *get_id(const struct doc *m)
{
	const char *id = doc_get_str(m, "id", "");
	size_t n = strspn(id, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-");

	return xstrndup(id, n < ID_MAX ? n : ID_MAX);
}

static void set_taken(struct doc *d, const char *key, char *text)
{
	doc_set_str(d, key, text);
	free(text);
}

struct priority {
	int ntfy, gotify, colour;
};

static struct priority get_urgency(const struct doc *m)
{
	const char *state = doc_get_str(m, "state", "");
	struct priority u = {.ntfy = 3, .gotify = 5, .colour = 0xf1c40f};

	if (str_eq(state, finding_state_name(FINDING_OK)))
		u.colour = 0x2ecc71;
	if (str_eq(state, finding_state_name(FINDING_CRIT)) ||
		str_eq(state, finding_state_name(FINDING_UNREACHABLE)) ||
		str_eq(doc_get_str(m, "kind", ""), message_type_name(MESSAGE_EMERGENCY)))
		u = (struct priority){.ntfy = 5, .gotify = 8, .colour = 0xe74c3c};
	if (doc_get_bool(m, "silent", false))
		u.ntfy = u.gotify = 2;
	return u;
}

static struct doc *discord_embeds(const struct doc *m)
{
	struct doc *list = doc_new_list(), *embed = doc_new_map(), *footer = doc_new_map();
	CLEANUP_FREE char *text = get_text(m, false, TEXT_MAX, &discord_code), *id = get_id(m);

	set_taken(embed, "title", get_title(m, &discord_title));
	set_taken(embed, "description", xasprintf("```\n%s\n```", text));
	doc_set_int(embed, "color", get_urgency(m).colour);
	doc_set_str(embed, "timestamp", doc_get_str(m, "at", NULL));
	set_taken(footer, "text", xasprintf(PACKAGE_NAME " %s", id));
	doc_set(embed, "footer", footer);
	doc_push(list, embed);
	return list;
}

static struct doc *for_discord(struct http_request *out, const struct payload_spec *s)
{
	struct doc *d = doc_new_map(), *mentions = doc_new_map();

	/* Add the URL parameter `wait`, without which Discord does not report lost messages. */
	if (!strstr(s->to->url, "wait="))
		out->url =
			xasprintf("%s%cwait=true", s->to->url, strchr(s->to->url, '?') ? '&' : '?');
	doc_set(mentions, "parse", doc_new_list());
	doc_set(d, "allowed_mentions", mentions);
	if (doc_get_bool(s->message, "silent", false))
		doc_set_int(d, "flags", DISCORD_SILENT);
	if (s->brief)
		set_taken(d, "content", get_title(s->message, &discord_title));
	else
		doc_set(d, "embeds", discord_embeds(s->message));
	return d;
}

static struct doc *for_phone(const struct payload_spec *s, int priority)
{
	struct doc *d = doc_new_map();

	set_taken(d, "title", get_title(s->message, &plain));
	set_taken(d, "message", get_text(s->message, s->brief, TEXT_MAX, &plain));
	doc_set_int(d, "priority", priority);
	return d;
}

/* Users configure a topic's URL, but ntfy accepts JSON only at the server's root URL. */
static struct doc *for_ntfy(struct http_request *out, const struct payload_spec *s)
{
	struct doc *d = for_phone(s, get_urgency(s->message).ntfy);
	const char *url = s->to->url, *query = url + strcspn(url, "?"), *topic = query;

	while (topic > url && topic[-1] != '/')
		topic--;
	if (topic > url + strlen("https://")) {
		set_taken(d, "topic", xstrndup(topic, (size_t)(query - topic)));
		out->url = xasprintf("%.*s%s", (int)(topic - url), url, query);
	}
	if (s->to->token)
		strs_addf(&out->headers, "Authorization: Bearer %s", s->to->token);
	return d;
}

static struct doc *for_gotify(struct http_request *out, const struct payload_spec *s)
{
	if (s->to->token)
		strs_addf(&out->headers, "X-Gotify-Key: %s", s->to->token);
	return for_phone(s, get_urgency(s->message).gotify);
}

static struct doc *for_slack(const struct payload_spec *s)
{
	CLEANUP_FREE char *title = get_title(s->message, &slack),
			  *text = get_text(s->message, false, TEXT_MAX, &slack);
	struct doc *d = doc_new_map();

	set_taken(
		d, "text", s->brief ? xstrdup(title) : xasprintf("%s\n```\n%s\n```", title, text));
	doc_set_bool(d, "unfurl_links", false);
	return d;
}

static struct doc *for_json(const struct payload_spec *s)
{
	struct doc *d = doc_copy(s->message);

	if (s->brief) {
		doc_set_str(d, "text", "");
		doc_set(d, "findings", doc_new_list());
	}
	return d;
}

static struct doc *make_body(struct http_request *out, const struct payload_spec *s)
{
	switch (s->type) {
	case CHANNEL_DISCORD:
		return for_discord(out, s);
	case CHANNEL_NTFY:
		return for_ntfy(out, s);
	case CHANNEL_GOTIFY:
		return for_gotify(out, s);
	case CHANNEL_SLACK:
		return for_slack(s);
	case CHANNEL_JSON:
	case CHANNEL_MAIL:
	case CHANNEL_PROGRAM:
	case CHANNEL_TYPE_COUNT:
		break;
	}
	return for_json(s);
}

static void sign_request(struct http_request *r, const char *key, int64_t now_s)
{
	CLEANUP_FREE char *text = xasprintf("%" PRId64 ".%s", now_s, r->body);
	char mac[SHA256_HEX];

	hmac_sha256_hex(mac, key, strlen(key), text, strlen(text));
	strs_addf(&r->headers, "X-Opsdeck-Timestamp: %" PRId64, now_s);
	strs_addf(&r->headers, "X-Opsdeck-Signature: v1=%s", mac);
}

void payload_http(struct http_request *out, const struct payload_spec *spec)
{
	CLEANUP_FREE char *id = get_id(spec->message);
	CLEANUP(doc_freep) struct doc *body = NULL;

	*out = (struct http_request){0};
	strs_add(&out->headers, "Content-Type: application/json");
	strs_addf(&out->headers, "X-Opsdeck-Id: %s", id);
	body = make_body(out, spec);
	out->body = json_text(body);
	if (!out->url)
		out->url = xstrdup(spec->to->url);
	if (spec->type == CHANNEL_JSON && spec->to->token)
		sign_request(out, spec->to->token, spec->now_ms / 1000);
}

/* Encode a mail's subject (RFC 2047), even if it looks encoded: that could hide a line break. */
static void add_subject(struct buf *out, const char *s)
{
	bool encode = strstr(s, "=?");
	size_t n;

	for (const char *p = s; *p; p++)
		encode = encode || (*p & 0x80);
	buf_adds(out, "Subject:");
	if (!encode) {
		buf_addf(out, " %s\n", s);
		return;
	}
	for (; *s; s += n) {
		for (n = strnlen(s, MAIL_WORD_BYTES); (s[n] & 0xc0) == 0x80;)
			n++;
		buf_adds(out, " =?UTF-8?B?");
		base64_encode(out, s, n);
		buf_adds(out, "?=\n");
	}
}

/* Encode as quoted-printable (RFC 2045, section 6.7). */
static void add_quoted_printable(struct buf *out, const char *s)
{
	size_t line = out->len;

	for (; *s; s++) {
		if (*s != '\n' && out->len - line >= MAIL_COLUMNS) {
			buf_adds(out, "=\n");
			line = out->len;
		}
		if (*s == '=' || (*s & 0x80))
			buf_addf(out, "=%02X", (unsigned char)*s);
		else
			buf_addc(out, *s);
		if (*s == '\n')
			line = out->len;
	}
	buf_addc(out, '\n');
}

static void add_date(struct buf *out, const struct doc *m)
{
	char text[64];
	struct tm tm;
	int64_t ms;

	if (time_parse(doc_get_str(m, "at", ""), &ms) && gmtime_r(&(time_t){ms / 1000}, &tm) &&
		strftime(text, sizeof text, "%a, %d %b %Y %H:%M:%S +0000", &tm))
		buf_addf(out, "Date: %s\n", text);
}

/* All mails about a problem refer to the same id, so that mail clients show one thread. */
static void add_thread(struct buf *out, const struct doc *finding)
{
	CLEANUP_FREE char *key = xasprintf("%s %s %s", doc_get_str(finding, "host", ""),
		doc_get_str(finding, "check", ""), doc_get_str(finding, "since", ""));
	char hash[SHA256_HEX];

	sha256_hex(hash, key, strlen(key));
	buf_addf(out, "References: <%.24s@" MAIL_DOMAIN ">\n", hash);
}

char *payload_mail(const struct doc *message, const struct strs *to, const char *from)
{
	CLEANUP_FREE char *title = get_title(message, &plain),
			  *text = get_text(message, false, MAIL_TEXT_MAX, &plain);
	CLEANUP_FREE char *id = get_id(message), *recipients = strs_join(to, ",\n ");
	const struct doc *findings = doc_get(message, "findings");
	struct buf out = {0};

	if (from)
		buf_addf(&out, "From: %s\n", from);
	buf_addf(&out, "To: %s\n", recipients);
	add_subject(&out, title);
	add_date(&out, message);
	if (*id)
		buf_addf(&out, "Message-ID: <%s@" MAIL_DOMAIN ">\n", id);
	if (doc_len(findings))
		add_thread(&out, doc_at(findings, 0));
	buf_adds(&out, "Auto-Submitted: auto-generated\n"
		       "MIME-Version: 1.0\n"
		       "Content-Type: text/plain; charset=UTF-8\n"
		       "Content-Transfer-Encoding: quoted-printable\n\n");
	add_quoted_printable(&out, text);
	return buf_take(&out);
}
