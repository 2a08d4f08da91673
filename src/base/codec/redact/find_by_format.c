/* Finds secrets by their format: private keys, URLs, password hashes and API tokens. */
#include "config.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/codec/redact/find_by_name.h"
#include "base/codec/redact/redact.h"
#include "base/codec/redact/scan.h"

#define KEY_LINE_MIN 40
#define MD5_HEX 32
#define REALM_MAX 64
#define SECTION_MAX 512 /* how far before a key its section is looked for */
#define USER_MAX 128
#define PASSWORD_MAX 512
#define USERS_MAX 256 /* entries of a list that are passed over, to keep the scan linear */
#define HASH_MIN 20
#define URL_KEY_MIN 16
#define UUID_LEN 36
#define VENDOR_TOKEN_MIN 20 /* length of the shortest known API token */

/* ---- private keys (RFC 7468) ----
 * Anybody can write BEGIN and END into comments, so only the base64 between them is replaced. */

/* Skip the blanks, quotes, comment signs and "\n" escapes between the lines of a private key. */
static size_t skip_key_gap(const struct scan *t, size_t at)
{
	for (;;) {
		size_t next = scan_skip(t, at, " \t\r#;>\"'\\");

		if (next == at || t->s[next - 1] != '\\' || scan_skip(t, next, "nr") == next)
			return next;
		at = next + 1;
	}
}

/* True for commands such as "/sbin/halt" and "reboot", which could be mistaken for base64. */
static bool is_command(const struct scan *t, size_t at, size_t end)
{
	return redact_is_path(t->s + at, end - at) ||
	       (end - at < KEY_LINE_MIN && (end - at) % 4 &&
		       scan_skip(t, at, "abcdefghijklmnopqrstuvwxyz") == end);
}

static void replace_key_text(struct scan *t, size_t at)
{
	size_t line = scan_line_end(t, at);

	for (at = skip_key_gap(t, at); at < line;) {
		size_t end = scan_skip(t, scan_run_end(t, at, "+/"), "="),
		       next = skip_key_gap(t, end);
		bool full = end - at >= KEY_LINE_MIN;
		bool last = next == line || scan_starts_with(t, next, "-----END");

		if (end == at || is_command(t, at, end) || !(full || (last && t->key.short_ok))) {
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

/* Skip a prefix, such as a log timestamp, that is repeated on each line of a private key. */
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

/* Redact the password in scheme://user:SECRET@host (RFC 3986, 3.2.1). */
static bool replace_url_password(struct scan *t, size_t host)
{
	size_t colon = 0, sign = 0;

	for (size_t i = host; i < t->n && !strchr("/\"' \t\r\n", t->s[i]); i++)
		if (t->s[i] == ':' && !colon)
			colon = i;
		else if (t->s[i] == '@')
			sign = i;
	/* Allow slashes in a URL's password (base64), but do not mistake a port for one. */
	if (colon && !sign &&
		scan_skip(t, colon + 1, "0123456789") < scan_run_end(t, colon + 1, "+") &&
		scan_starts_with(t, scan_run_end(t, colon + 1, "+/="), "@"))
		sign = scan_run_end(t, colon + 1, "+/=");
	if (!colon && sign && redact_is_random(t->s + host, sign - host))
		return scan_replace(t, host, sign, "");
	return colon && scan_replace(t, colon + 1, sign, "");
}

/* Redact a notification URL that has a key in the place of its host, whatever its scheme. */
static bool replace_url_key(struct scan *t, size_t from)
{
	/* These are followed by the name of a host, a bucket or a container. */
	static const char *const schemes[] = {
		"http", "https", "tcp", "ssh", "s3", "gs", "docker", "containerd", "cri-o"};
	size_t host = from, end;

	for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
		if (scan_follows(t, t->at, schemes[i]))
			return false;
	for (size_t i = from; i < t->n && !strchr("/?\"' \t\r\n", t->s[i]); i++)
		if (t->s[i] == '@')
			host = i + 1;
	/* A login is part of the key, unless it has a variable or a hidden password. */
	if (scan_run_end(t, from, ":._%+=-") + 1 < host)
		from = host;
	end = scan_run_end(t, host, "_-");
	if (scan_starts_with(t, end, ".") || end - host < URL_KEY_MIN ||
		!redact_is_mixed(t->s + host, end - host) ||
		!redact_looks_secret(t->s + host, end - host))
		return false;
	t->has_guess = true;
	return t->guessing && scan_replace(t, from, scan_run_end(t, end, ":/@._+=-"), "");
}

/* True for a well-known URL path such as /ping/healthy. Any other word may be a secret. */
static bool is_route(const struct scan *t, size_t from, size_t end)
{
	static const char *const words[] = {
		"healthy", "healthz", "health", "ready", "live", "alive", "status", NULL};

	return end > from && scan_any(t, from, words) == end - from;
}

/* Redact the path of a ping or webhook URL, since knowing the URL is enough to use it. */
static bool replace_url_path(struct scan *t, size_t host)
{
	static const char *const marks[] = {"hc-ping.com/", "hchk.io/", "ntfy.sh/", "nosnch.in/",
		"cronitor.link/", "heartbeat.uptimerobot.com/", "hooks.slack.com/services/",
		"api.telegram.org/bot", "api/push/", "ping/", "heartbeat/", "hooks/", "webhook/",
		"webhooks/", "webhookb2/", "with/key/", "sync.afraid.org/u/", NULL};
	size_t at = host, end;

	do {
		size_t from = at + scan_any(t, at, marks);

		if (from > at) {
			end = scan_run_end(t, from, "/:@_-");
			return !scan_starts_with(t, from, "docs/") && !is_route(t, from, end) &&
			       !scan_starts_with(t, end, ".sh") && scan_replace(t, from, end, "");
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

/* Redact what follows a known prefix: Apprise and Shoutrrr URLs, and some keys and hashes. */
static bool replace_prefixed(struct scan *t)
{
	static const char *const prefixes[] = {"discord://", "slack://", "tgram://", "gotify://",
		"gotifys://", "pover://", "pbul://", "pushbullet://", "teams://", "msteams://",
		"ifttt://", "privkey:", "nlpriv:", "grub.pbkdf2.", "SCRAM-SHA-256$", NULL};
	size_t from = t->at + scan_any(t, t->at, prefixes), end;

	if (from == t->at)
		return false;
	end = scan_run_end(t, from, "/@._-");
	if (scan_starts_with(t, end, ":"))
		end = scan_run_end(t, end + 1, "/@._-+=");
	return scan_replace(t, from, end, "");
}

/* ---- single words ---- */

/* Redact ":SECRET@tcp(HOST)", the MySQL connection string of Go programs. */
static bool replace_dsn_password(struct scan *t)
{
	size_t end = scan_run_end(t, t->at + 1, "!#%*+./=^_~-");

	return scan_starts_with(t, end, "@tcp(") && scan_replace(t, t->at + 1, end, "");
}

/* Redact a Proxmox API token, written as USER@REALM!NAME, a separator and a UUID. */
static bool replace_proxmox_token(struct scan *t)
{
	size_t realm = scan_run_end(t, t->at + 1, "_-"), from, end;

	if (!scan_starts_with(t, realm, "!"))
		return false;
	from = scan_skip(t, scan_run_end(t, realm + 1, "._-"), " =:");
	end = scan_run_end(t, from, "-");
	return end - from == UUID_LEN && t->s[from + 8] == '-' && scan_replace(t, from, end, "");
}

/* Return the end of a password hash such as those of crypt(5), or 0. Compose files double each $.
 */
static size_t password_hash_end(struct scan *t, size_t at)
{
	static const char *const types[] = {"$1$", "$2a$", "$2b$", "$2y$", "$5$", "$6$", "$7$",
		"$y$", "$gy$", "$P$", "$apr1$", "$argon2", "$scrypt$", "$pbkdf2", "$BALLOON-",
		"{SHA}", "{SSHA}", "{SSHA256}", "{SSHA512}", "{MD5}", "{SMD5}", "{PLAIN}", NULL};
	size_t from = at + scan_starts_with(t, at, "$$"), type = scan_any(t, from, types), end;

	if (!type)
		return 0;
	end = scan_run_end(t, from + type, scan_in_rule(t) ? "$./+-_" : "$./=,+-_");
	return end - from < HASH_MIN ? 0 : end;
}

static bool replace_password_hash(struct scan *t)
{
	size_t end = password_hash_end(t, t->at);

	if (end)
		scan_put_token(t, t->at, end, "");
	return end;
}

/* True if the word from t->at to `end` is the key "users" of Traefik's basicAuth, in any syntax. */
static bool is_basic_auth_key(const struct scan *t, size_t end)
{
	static const char section[] = "basicauth", key[] = "users";

	if (end - t->at < strlen(key) || strncasecmp(t->s + end - strlen(key), key, strlen(key)))
		return false;
	for (size_t at = end > SECTION_MAX ? end - SECTION_MAX : 0; at + strlen(section) < end;
		at++)
		if (!strncasecmp(t->s + at, section, strlen(section)))
			return true;
	return false;
}

/* Return where the password of "USER:PASSWORD" begins, or 0. A template can stand for a part of the
 * name, and in quotes that can have blanks. */
static size_t after_user(const struct scan *t, size_t at)
{
	const char *stops = at && strchr("\"'", t->s[at - 1]) ? "\r\n\"':=," : " \t\r\n\"':=,";
	size_t end = at;

	while (end < t->n && end - at < USER_MAX && !strchr(stops, t->s[end])) {
		const char *close =
			scan_starts_with(t, end, "{{")
				? memmem(t->s + end, t->n - end < USER_MAX ? t->n - end : USER_MAX,
					  "}}", 2)
				: NULL;

		end = close ? (size_t)(close - t->s) + 2 : end + 1;
	}
	return end > at && end + 1 < t->n && t->s[end] == ':' &&
			       !isspace((unsigned char)t->s[end + 1])
		       ? end + 1
		       : 0;
}

/* True if a password ends here: where the next user begins, before a comment, or at one of `ends`.
 * A quote or bracket counts only before a separator, and neither does does YAML's doubled quote. */
static bool ends_password(const struct scan *t, size_t at, const char *ends)
{
	char c = t->s[at], next = at + 1 < t->n ? t->s[at + 1] : '\n';

	if (c == ',')
		return after_user(t, at + 1 + (next == ' ')) || (next == ' ' && strchr(ends, ']'));
	if (scan_is_blank(c))
		return strchr(ends, ' ') || (next == '#' && !*ends);
	return c == '\r' || c == '\n' ||
	       (c && strchr(ends, c) && strchr(" \t\r\n,]}\"'\\", next) &&
		       !(c == '\'' && next == c));
}

/* Return what ends the entry at `entry`, which has no quotes of its own. `gap` follows the key, or
 * the previous entry. */
static const char *unquoted_ends(const struct scan *t, size_t key, size_t gap, size_t entry)
{
	if (memchr(t->s + gap, '\n', entry - gap) ||
		(key == t->line.text + 2 && scan_follows(t, key, "- ") && t->s[gap] == '=') ||
		(key == t->line.text && !memchr(t->s + gap, '[', entry - gap)))
		return ""; /* an item of a YAML list, or a setting with a line of its own */
	if (t->s[gap] != '=' || scan_starts_with(t, gap, "=["))
		return "\"']}";
	return scan_follows(t, key, "\"") ? "\"" : scan_follows(t, key, "'") ? "'" : " \"'";
}

/* Return the end of what may stand in a list without being a user: a comment, a template, a
 * variable, or an anchor, tag or block indicator of YAML. Return 0 for anything else. */
static size_t list_filler_end(struct scan *t, size_t at)
{
	size_t text = scan_skip(t, at, "# -\"'");
	const char *close = memmem(t->s + at, scan_line_end(t, at) - at, "}}", 2);

	if (scan_starts_with(t, at, "#"))
		return after_user(t, text) ? at + 1 : scan_line_end(t, at);
	if (at == t->n || !strchr("$&*!>|{", t->s[at]) || after_user(t, at))
		return 0;
	if (t->s[at] == '{')
		return scan_starts_with(t, at, "{{") && close ? (size_t)(close - t->s) + 2 : 0;
	return scan_run_end(t, at + 1, "${}!_+-");
}

/* Redact the plain passwords in a list of basicAuth. Traefik wants hashes there, but a mistake is a
 * real password. Hashes are left to replace_password_hash. */
static bool replace_basic_auth(struct scan *t)
{
	size_t start = t->at, at = scan_run_end(t, start, "_-."), from, left = 0;
	const char *ends = NULL;

	if (!is_basic_auth_key(t, at))
		return false;
	while (left < USERS_MAX) {
		size_t next = scan_skip(t, at, " \t\r\n\\\"':=[-,");

		if (next == at)
			break;
		/* After a comma alone, the same string continues. */
		if (!ends || t->s[at] != ',' || scan_skip(t, at + 1, " ") < next)
			ends = t->s[next - 1] == '"'	? "\""
			       : t->s[next - 1] == '\'' ? "'"
							: unquoted_ends(t, start, at, next);
		if ((at = list_filler_end(t, next))) {
			left++;
			continue;
		}
		if (!(from = after_user(t, next)))
			break;
		for (at = from;
			at < t->n && at - from < PASSWORD_MAX && !ends_password(t, at, ends);)
			at++;
		left += password_hash_end(t, from) || !scan_replace(t, from, at, "");
	}
	return t->at != start;
}

/* Redact "USER:REALM:HASH" of htdigest(1), which Traefik takes too. Such a hash is enough to log
 * in. */
static bool replace_digest_hash(struct scan *t)
{
	size_t from = t->at + 1, realm = t->at;

	if (scan_skip(t, from, "0123456789abcdef") != from + MD5_HEX ||
		scan_run_end(t, from, "") != from + MD5_HEX)
		return false;
	while (realm && t->at - realm < REALM_MAX &&
		(scan_is_name_byte(t->s[realm - 1]) || t->s[realm - 1] == ' '))
		realm--;
	return realm > 1 && t->s[realm - 1] == ':' && isalnum((unsigned char)t->s[realm]) &&
	       scan_is_name_byte(t->s[realm - 2]) && scan_replace(t, from, from + MD5_HEX, "");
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
		{"tk_", 32}, {"glsa_", 30}, {"dckr_pat_", 30}, {"JDJhJD", 40}, {"cHJpdmtleT", 40}};
	const struct scan t = {.s = s, .n = n};

	/* For speed, first reject words that are too short to be an API token. */
	for (size_t i = 0; i < VENDOR_TOKEN_MIN; i++)
		if (i == n || !scan_is_name_byte(s[i]))
			return 0;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
		size_t end;

		if (*s != *forms[i].prefix || !scan_starts_with(&t, 0, forms[i].prefix))
			continue;
		end = scan_run_end(&t, 0, "_-.");
		/* Do not mistake the SSH key type "sk-...@openssh.com" for an API token. */
		return end < forms[i].min || scan_starts_with(&t, end, "@openssh") ? 0 : end;
	}
	return 0;
}

/* Redact "Authorization: Bearer SECRET" (RFC 9110, 11.4), but not "Basic Settings". */
static bool replace_authorization(struct scan *t)
{
	static const char *const types[] = {"Bearer ", "bearer ", "Basic ", "Token ", "token ",
		"ApiKey ", "Authorization: ", NULL};
	size_t back = t->at - t->line.start < 20 ? t->at - t->line.start : 20;

	for (size_t i = 0; types[i]; i++) {
		size_t from = t->at + strlen(types[i]), to;

		if (!scan_starts_with(t, t->at, types[i]))
			continue;
		to = scan_run_end(t, from, "-._~+/=");
		if (*types[i] == 'A' && scan_starts_with(t, to, "@"))
			return false; /* a Proxmox user name, not a secret */
		if (memmem(t->s + t->at - back, back, "uthorization", 12) ||
			(tolower(*types[i]) != 't' && to - from >= 8 &&
				((*types[i] != 'A' && t->s[to - 1] == '=') ||
					redact_is_mixed(t->s + from, to - from))))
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
	if (c == ':' && scan_starts_with(t, t->at, "://"))
		return replace_url_key(t, t->at + 3) || replace_url_password(t, t->at + 3) ||
		       replace_url_path(t, t->at + 3);
	if (c == ':')
		return replace_dsn_password(t) || replace_digest_hash(t);
	if (c == '@')
		return replace_proxmox_token(t);
	if (c == '$' || c == '{')
		return replace_password_hash(t);
	if (!isalpha((unsigned char)c) || (t->at && scan_is_name_byte(t->s[t->at - 1])))
		return false;
	n = redact_vendor_token(t->s + t->at, t->n - t->at);
	if (n)
		scan_put_token(t, t->at, t->at + n, "");
	return n || replace_prefixed(t) || (strchr("ABbTt", c) && replace_authorization(t)) ||
	       replace_basic_auth(t);
}

/* Redact HOST:PORT:DATABASE:USER:SECRET, as in .pgpass. */
static void replace_pgpass(struct scan *t)
{
	size_t at = scan_run_end(t, t->at, "*._-");

	if (!scan_starts_with(t, at, ":543") && !scan_starts_with(t, at, ":6432:") &&
		!scan_starts_with(t, at, ":*:"))
		return;
	for (int field = 0; field < 3; field++) {
		if (field && scan_skip(t, at + 1, "0123456789:") > at + 1)
			return; /* not .pgpass: a port mapping or a shadow(5) line */
		at = scan_run_end(t, at + 1, "*._-");
		if (!scan_starts_with(t, at, ":"))
			return;
	}
	scan_replace(t, at + 1, scan_line_end(t, at), "");
}

/* True if only digits, or nothing, stand between `at` and the end of the word. */
static bool is_port(const struct scan *t, size_t at)
{
	at = scan_skip(t, at, "0123456789");
	return at == t->n || strchr(" \t\r\n;,/", t->s[at]);
}

/* Redact "[HOST]:PORT USER:SECRET" (Postfix) and "HOST:USER:SECRET" (Exim). */
static void replace_relay_login(struct scan *t)
{
	static const char *const ports[] = {":587", ":465", ":2525", ":25", NULL};
	static const char *const hosts[] = {"[", "smtp.", "smtp-", "mail.", "*.", NULL};
	static const char *const transports[] = {
		"smtp:", "relay:", "lmtp:", "local:", "error:", "http", "@", NULL};
	size_t at = scan_run_end(t, t->at, "[]*.-"), user;

	if (!scan_any(t, t->at, hosts) && !scan_any(t, at, ports))
		return;
	at += scan_any(t, at, ports);
	user = scan_starts_with(t, at, ":") ? at + 1 : scan_skip(t, at, " \t");
	if (user == at || scan_skip(t, t->at, "[0123456789.]") == at ||
		scan_any(t, user, transports) || !memchr(t->s + t->at, '.', at - t->at))
		return;
	at = scan_run_end(t, user, "@._+-");
	if (scan_starts_with(t, at, ":") && scan_skip(t, user, "0123456789abcdef.") < at &&
		!is_port(t, at + 1))
		scan_replace(t, at + 1, scan_line_end(t, at), "");
}

/* Redact "MAILBOX => PIN,NAME" in Asterisk's voicemail.conf. */
static void replace_mailbox_pin(struct scan *t)
{
	size_t at = scan_skip(t, t->at, "0123456789"), end;

	if (at == t->at || !scan_starts_with(t, at, " => "))
		return;
	at += strlen(" => ");
	end = scan_run_end(t, at, "-");
	if (scan_starts_with(t, end, ",") && scan_line_end(t, end) > end + 1)
		scan_replace(t, at, end, "");
}

/* In a file named like a secret, redact single-word lines and a passphrase in the first line. */
static void replace_bare(struct scan *t)
{
	static const char *const other_files[] = {"#!", "-----BEGIN", "{", "<", "ssh-", NULL};
	size_t end, name, word = t->at;

	if (!t->redact->bare || t->line.job || scan_any(t, 0, other_files) ||
		strchr("#[ \t", t->s[t->at]) || scan_starts_with(t, t->at, "---"))
		return;
	end = scan_line_end(t, t->at);
	name = scan_run_end(t, t->at, "_.-");
	if (end == t->at ||
		memmem(t->s + t->at, end - t->at, REDACT_PREFIX, strlen(REDACT_PREFIX)) ||
		t->s[end - 1] == ':' ||
		(scan_starts_with(t, name, "=") && scan_skip(t, name, "=\r") < end))
		return;
	while (word < end && !scan_is_blank(t->s[word]))
		word++;
	if (!memchr(t->s + t->at, ' ', end - t->at) ||
		(!t->at && scan_run_end(t, 0, " ,!?'-\r") == end))
		scan_replace(t, t->at, end, "");
	else if (t->redact->table)
		scan_replace(t, scan_skip(t, word, " \t"), end, "");
}

bool scan_line_form(struct scan *t)
{
	static void (*const forms[])(struct scan *) = {
		replace_pgpass, replace_relay_login, replace_mailbox_pin, replace_bare};

	if (t->key.open)
		replace_key_text(t, skip_key_prefix(t));
	for (size_t i = 0; i < sizeof forms / sizeof *forms && t->at == t->line.start; i++)
		forms[i](t);
	return t->at != t->line.start;
}
