/* Secrets that are known by their form. */
#include "config.h"

#include <ctype.h>
#include <string.h>

#include "codec/redact_name.h"
#include "codec/redact_scan.h"

#define KEY_LINE_MIN 40
#define HASH_MIN 20

/* ---- private keys (RFC 7468) ----
 * Anybody can write BEGIN and END into comments, so only the base64 between them is replaced. */

/* Skip what surrounds the lines of a key in comments and strings. */
static size_t skip_key_gap(const struct scan *t, size_t at)
{
	for (;;) {
		size_t next = scan_skip(t, at, " \t\r#;>\"'\\");

		if (next == at || t->s[next - 1] != '\\' || scan_skip(t, next, "nr") == next)
			return next;
		at = next + 1;
	}
}

static void replace_key_text(struct scan *t, size_t at)
{
	size_t line = scan_line_end(t, at);

	for (at = skip_key_gap(t, at); at < line;) {
		size_t end = scan_skip(t, scan_run_end(t, at, "+/"), "="),
		       next = skip_key_gap(t, end);
		bool full = end - at >= KEY_LINE_MIN;
		bool last = next == line || scan_starts_with(t, next, "-----END");

		if (end == at || !(full || (last && t->key.short_ok))) {
			t->key.short_ok = false;
			return;
		}
		scan_put_token(t, at, end, "");
		t->key.short_ok = full || !t->redact->approval;
		at = next;
	}
}

static bool open_key(struct scan *t)
{
	size_t end;

	if (scan_starts_with(t, t->at, "-----END"))
		t->key.open = false;
	if (!scan_starts_with(t, t->at, "-----BEGIN "))
		return false;
	end = scan_run_end(t, t->at + 5, " ");
	if (!memmem(t->s + t->at, end - t->at, "PRIVATE KEY", 11) &&
		!memmem(t->s + t->at, end - t->at, "Static key", 10))
		return false;
	t->key = (struct scan_key){.open = true,
		.short_ok = !t->redact->approval,
		.prefix = t->line.start,
		.prefix_len = t->at - t->line.start};
	t->at = scan_skip(t, end, "-");
	replace_key_text(t, t->at);
	return true;
}

/* Skip the prefix of the BEGIN line if this line has it too, perhaps with other digits. */
static size_t skip_key_prefix(const struct scan *t)
{
	const char *a = t->s + t->key.prefix, *b = t->s + t->at;

	for (size_t i = 0; i < t->key.prefix_len; i++)
		if (t->at + i == t->n || (a[i] != b[i] && !(isdigit((unsigned char)a[i]) &&
								  isdigit((unsigned char)b[i]))))
			return i && strchr(": ", b[i - 1]) && memchr(b, ':', i) ? t->at + i : t->at;
	return t->at + t->key.prefix_len;
}

/* ---- URLs ---- */

/* scheme://user:SECRET@host (RFC 3986, 3.2.1). */
static bool replace_url_password(struct scan *t, size_t host)
{
	size_t colon = 0, sign = 0;

	for (size_t i = host; i < t->n && !strchr("/\"' \t\r\n", t->s[i]); i++)
		if (t->s[i] == ':' && !colon)
			colon = i;
		else if (t->s[i] == '@')
			sign = i;
	if (!colon && sign && redact_is_random(t->s + host, sign - host))
		return scan_replace(t, host, sign, "");
	return colon && scan_replace(t, colon + 1, sign, "");
}

/* Whoever knows the URL of a ping or a webhook can use it. */
static bool replace_url_path(struct scan *t, size_t host)
{
	static const char *const marks[] = {"hc-ping.com/", "hchk.io/", "ntfy.sh/", "nosnch.in/",
		"cronitor.link/", "heartbeat.uptimerobot.com/", "hooks.slack.com/services/",
		"api.telegram.org/bot", "api/push/", "ping/", "heartbeat/", "hooks/", "webhook/",
		"webhooks/", "webhookb2/", "with/key/", NULL};
	size_t at = host, end;

	do {
		for (size_t i = 0; marks[i]; i++) {
			size_t from = at + strlen(marks[i]);

			if (scan_starts_with(t, at, marks[i]))
				return scan_replace(t, from, scan_run_end(t, from, "/:@_-"), "");
		}
		end = scan_run_end(t, at, ".:@_-%~");
		if (at > host && redact_is_random(t->s + at, end - at))
			return scan_replace(t, at, end, "");
		if (end == at)
			return false;
		at = end + 1;
	} while (scan_starts_with(t, end, "/") || scan_starts_with(t, end, "?"));
	return false;
}

/* ---- single words ---- */

/* crypt(5) and its relatives. Compose files double each $. */
static bool replace_password_hash(struct scan *t)
{
	static const char *const kinds[] = {"$1$", "$2a$", "$2b$", "$2y$", "$5$", "$6$", "$7$",
		"$y$", "$gy$", "$P$", "$apr1$", "$argon2", "$scrypt$", "$pbkdf2", "$BALLOON-",
		"{SHA}", "{SSHA}", "{SSHA256}", "{SSHA512}", "{MD5}", "{SMD5}", "{PLAIN}", NULL};
	size_t from = t->at + scan_starts_with(t, t->at, "$$");

	for (size_t i = 0; kinds[i]; i++) {
		size_t end;

		if (!scan_starts_with(t, from, kinds[i]))
			continue;
		end = scan_run_end(
			t, from + strlen(kinds[i]), scan_in_rule(t) ? "$./+-_" : "$./=,+-_");
		if (end - from < HASH_MIN)
			return false;
		scan_put_token(t, t->at, end, "");
		return true;
	}
	return false;
}

size_t redact_vendor_token(const char *s, size_t n)
{
	static const struct {
		const char *prefix;
		size_t min;
	} forms[] = {{"ghp_", 30}, {"gho_", 30}, {"ghs_", 30}, {"ghu_", 30}, {"ghr_", 30},
		{"github_pat_", 30}, {"glpat-", 20}, {"xoxb-", 20}, {"xoxp-", 20}, {"xoxa-", 20},
		{"xoxs-", 20}, {"AKIA", 20}, {"ASIA", 20}, {"AIza", 30}, {"sk_live_", 24},
		{"sk-", 32}, {"eyJ", 60}, {"AGE-SECRET-KEY-", 30}, {"hvs.", 24}, {"tskey-", 20},
		{"tk_", 32}, {"glsa_", 30}, {"dckr_pat_", 30}};
	const struct scan t = {.s = s, .n = n};

	for (size_t i = 0; n && i < sizeof forms / sizeof *forms; i++) {
		size_t end;

		if (*s != *forms[i].prefix || !scan_starts_with(&t, 0, forms[i].prefix))
			continue;
		end = scan_run_end(&t, 0, "_-.");
		/* sk-ecdsa-sha2-nistp256-cert-v01@openssh.com is a type of key. */
		return end < forms[i].min || scan_starts_with(&t, end, "@openssh") ? 0 : end;
	}
	return 0;
}

/* "Authorization: Bearer SECRET" (RFC 9110, 11.4), but not "Basic Settings". */
static bool replace_authorization(struct scan *t)
{
	static const char *const kinds[] = {
		"Bearer ", "bearer ", "Basic ", "Token ", "token ", NULL};
	size_t back = t->at - t->line.start < 20 ? t->at - t->line.start : 20;

	for (size_t i = 0; kinds[i]; i++) {
		size_t from = t->at + strlen(kinds[i]), to;

		if (!scan_starts_with(t, t->at, kinds[i]))
			continue;
		to = scan_run_end(t, from, "-._~+/=");
		if (memmem(t->s + t->at - back, back, "uthorization", 12) ||
			(tolower(*kinds[i]) == 'b' && to - from >= 8 &&
				(t->s[to - 1] == '=' || redact_is_mixed(t->s + from, to - from))))
			return scan_replace(t, from, to, "");
	}
	return false;
}

bool scan_form(struct scan *t)
{
	char c = t->s[t->at];
	size_t n;

	if (c == '-')
		return open_key(t);
	if (c == ':')
		return scan_starts_with(t, t->at, "://") &&
		       (replace_url_password(t, t->at + 3) || replace_url_path(t, t->at + 3));
	if (c == '$' || c == '{')
		return replace_password_hash(t);
	if (!isalpha((unsigned char)c) || (t->at && scan_is_name_byte(t->s[t->at - 1])))
		return false;
	n = redact_vendor_token(t->s + t->at, t->n - t->at);
	if (n)
		scan_put_token(t, t->at, t->at + n, "");
	return n || (strchr("BbTt", c) && replace_authorization(t));
}

/* HOST:PORT:DATABASE:USER:SECRET, as in .pgpass. */
static void replace_pgpass(struct scan *t)
{
	size_t at = scan_run_end(t, t->at, "*._-");

	if (!scan_starts_with(t, at, ":543") && !scan_starts_with(t, at, ":6432:") &&
		!scan_starts_with(t, at, ":*:"))
		return;
	for (int field = 0; field < 3; field++) {
		if (field && scan_skip(t, at + 1, "0123456789:") > at + 1)
			return; /* ports, or a line of shadow(5) */
		at = scan_run_end(t, at + 1, "*._-");
		if (!scan_starts_with(t, at, ":"))
			return;
	}
	scan_replace(t, at + 1, scan_line_end(t, at), "");
}

/* "[HOST]:PORT USER:SECRET", as in Postfix's sasl_passwd. */
static void replace_relay_login(struct scan *t)
{
	size_t at = scan_run_end(t, t->at + 1, ".-");

	if (!scan_starts_with(t, at, "]:587") && !scan_starts_with(t, at, "]:465"))
		return;
	at = scan_run_end(t, scan_skip(t, at + strlen("]:587"), " \t"), "@._+-");
	if (scan_starts_with(t, at, ":"))
		scan_replace(t, at + 1, scan_line_end(t, at), "");
}

bool scan_line_form(struct scan *t)
{
	if (t->key.open)
		replace_key_text(t, skip_key_prefix(t));
	if (t->at == t->line.start && t->s[t->at] == '[')
		replace_relay_login(t);
	else if (t->at == t->line.start)
		replace_pgpass(t);
	return t->at != t->line.start;
}
