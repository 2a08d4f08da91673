#include "config.h"

#include "base/codec/redact/find_by_name.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define NAME_MAX_BYTES 128
#define KEY_VALUE_MIN 16
#define SHORT_KEY_MIN 5
#define RANDOM_MIN 20

static bool ends_with(const char *plain, size_t n, const char *suffix, size_t m)
{
	return n >= m && plain[n - m] == *suffix && !memcmp(plain + n - m, suffix, m);
}

#define WORD(s)                                                                                    \
	{                                                                                          \
		s, sizeof(s) - 1                                                                   \
	}

/* True if a lower-case name ends in a word such as "password". This must be fast. */
static bool ends_as_secret(const char *plain, size_t n)
{
	static const struct {
		const char *s;
		size_t n;
	} words[] = {WORD("password"), WORD("passwd"), WORD("passphrase"), WORD("passwort"),
		WORD("pwd"), WORD("secret"), WORD("token"), WORD("apikey"), WORD("accesskey"),
		WORD("secretkey"), WORD("privatekey"), WORD("authkey"), WORD("presharedkey"),
		WORD("encryptionkey"), WORD("signingkey"), WORD("sharedkey"), WORD("masterkey"),
		WORD("licensekey"), WORD("accountkey"), WORD("credential"), WORD("credentials"),
		WORD("userpass"), WORD("dbpass"), WORD("psk"), WORD("requirepass"),
		WORD("authpass"), WORD("adminpass"), WORD("rootpass"), WORD("smtppass"),
		WORD("sshpass"), WORD("masterauth"), WORD("bindpw"), WORD("rootpw"), WORD("pwhash"),
		WORD("passwordhash"), WORD("keybase"), WORD("appkey"), WORD("clientkeydata"),
		WORD("tokenvalue"), WORD("md5cred"), WORD("privkey"), WORD("privatenodekey"),
		WORD("apikeys"), WORD("plexclaim"), WORD("erlangcookie"), WORD("sqlpass"),
		WORD("ftppass"), WORD("mailpass"), WORD("passwordin"), WORD("passwordprod"),
		WORD("passwordold"), WORD("networkkey"), WORD("setupkey"), WORD("dnpass"),
		WORD("authtok"), WORD("controlpass"), WORD("passwordroot"), WORD("passwordadmin")};

	if (!n || !strchr("detnylskhwam", plain[n - 1]))
		return false;
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (ends_with(plain, n, words[i].s, words[i].n))
			return true;
	return false;
}

static bool is_word(const char *s, size_t n, const char *const *words)
{
	for (size_t i = 0; words[i]; i++)
		if (n && (*s | 0x20) == (*words[i] | 0x20) && n == strlen(words[i]) &&
			!strncasecmp(s, words[i], n))
			return true;
	return false;
}

static bool has_suffix(const char *s, size_t n, const char *suffix)
{
	size_t m = strlen(suffix);

	return n >= m && (s[n - m] | 0x20) == (*suffix | 0x20) &&
	       !strncasecmp(s + n - m, suffix, m);
}

static bool has_prefix(const char *s, size_t n, const char *const *prefixes)
{
	for (; *prefixes; prefixes++)
		if (n && *s == **prefixes && n >= strlen(*prefixes) &&
			!memcmp(s, *prefixes, strlen(*prefixes)))
			return true;
	return false;
}

/* True if `word` is the name or its last part: "smtp_pass", but not "bypass". */
static bool ends_with_part(const char *name, size_t n, const char *word)
{
	return has_suffix(name, n, word) &&
	       (n == strlen(word) || strchr("_-.", name[n - strlen(word) - 1]));
}

/* Return the length of a name without a numeric suffix, such as the "_2" of "PASSWORD_2". */
static size_t without_number(const char *name, size_t n)
{
	while (n && (isdigit((unsigned char)name[n - 1]) || name[n - 1] == '_'))
		n--;
	return n;
}

/* Copy the name in lower case and without separators. Returns the length of the copy. */
static size_t fold_name(char *plain, const char *name, size_t n)
{
	size_t len = 0;

	for (size_t i = 0; i < n && i < NAME_MAX_BYTES; i++)
		if (name[i] != '_' && name[i] != '-' && name[i] != '.')
			plain[len++] = (char)tolower((unsigned char)name[i]);
	return len;
}

/* True for a name like "user_key", which may be harmless. "api_key" is always secret. */
static bool is_other_key(const char *name, size_t n)
{
	char plain[NAME_MAX_BYTES];

	return ends_with_part(name, n, "key") && !ends_with(name, n, "_KEY", 4) &&
	       !ends_as_secret(plain, fold_name(plain, name, n));
}

bool redact_is_secret_name(const char *name, size_t n)
{
	static const char *const others[] = {"NOPASSWD", "PWD", "OLDPWD", "proxy_pass",
		"fastcgi_pass", "uwsgi_pass", "scgi_pass", "grpc_pass", "memcached_pass",
		"LoadCredential", "ImportCredential", "challengePassword", "existingSecret",
		"ConditionCredential", "auth-user-pass", NULL};
	static const char *const common[] = {"auth", "pin", "sig", "community", NULL};
	static const char *const public[] = {
		"publickey", "pubkey", "gpgkey", "sortkey", "cachekey", "primarykey", NULL};
	char plain[NAME_MAX_BYTES];
	size_t len;

	n = without_number(name, n);
	if (!n || n > NAME_MAX_BYTES || name[n - 1] == '.' || name[n - 1] == '-')
		return false;
	len = fold_name(plain, name, n);
	if (ends_as_secret(plain, len))
		return !is_word(name, n, others);
	if (ends_with_part(name, n, "pass") || ends_with_part(name, n, "pw") ||
		ends_with_part(name, n, "salt"))
		return !is_word(name, n, others);
	if (!ends_with_part(name, n, "key"))
		return is_word(name, n, common) || ends_with(name, n, "_AUTH", 5);
	for (size_t i = 0; public[i]; i++)
		if (has_suffix(plain, len, public[i]))
			return false;
	return true;
}

/* Return the end of the word at `at` in a name like "db_password" or "dbPassword". */
static size_t part_end(const char *name, size_t n, size_t at)
{
	for (at++; at < n && isalnum((unsigned char)name[at]); at++)
		if (isupper((unsigned char)name[at]) && islower((unsigned char)name[at - 1]))
			break;
	return at;
}

bool redact_has_secret_part(const char *name, size_t n)
{
	/* A name that ends in one of these words describes a secret, and does not hold it. */
	static const char *const attributes[] = {"file", "path", "dir", "url", "uri", "endpoint",
		"command", "cmd", "name", "id", "ref", "arn", "env", "header", "field", "type",
		"format", "method", "mode", "scheme", "algo", "algorithm", "encryption", "hasher",
		"cipher", "policy", "regex", "pattern", "length", "lifetime", "ttl", "timeout",
		"expiry", "expires", "at", "age", "interval", "version", "provider", "backend",
		"issuer", "query", "service", "timer", NULL};
	char plain[NAME_MAX_BYTES];
	bool found = false;
	size_t at = 0, end, len = 0;

	if (n > NAME_MAX_BYTES)
		return false;
	while ((end = part_end(name, n, at)) < n) {
		len += fold_name(plain + len, name + at, end - at);
		found = found || ends_as_secret(plain, len) || ends_with_part(name, end, "pass");
		at = end + !isalnum((unsigned char)name[end]);
	}
	return found && !is_word(name + at, n - at, attributes);
}

static size_t count_if(const char *s, size_t n, int (*is)(int))
{
	size_t found = 0;

	for (size_t i = 0; i < n && i < NAME_MAX_BYTES; i++)
		found += is((unsigned char)s[i]) != 0;
	return found;
}

bool redact_is_mixed(const char *s, size_t n)
{
	return count_if(s, n, isalpha) && count_if(s, n, isdigit);
}

bool redact_is_random(const char *s, size_t n)
{
	if ((n == 32 || (n == 36 && s[8] == '-')) && count_if(s, n, isxdigit) == 32)
		return true;
	return n >= RANDOM_MIN && !memchr(s, '.', n) && count_if(s, n, ispunct) <= n / 10 &&
	       count_if(s, n, isupper) > 3 && count_if(s, n, islower) > 3 &&
	       count_if(s, n, isdigit) > 1;
}

/* True for "hunter2" and "hUNTer", but not for words and names such as "k8s-app". */
static bool is_like_password(const char *s, size_t n)
{
	return n >= SHORT_KEY_MIN && !memchr(s, '(', n) &&
	       ((count_if(s, n, isupper) > 2 && count_if(s, n, islower)) ||
		       (redact_is_mixed(s, n) && !count_if(s, n, ispunct)));
}

bool redact_looks_secret(const char *s, size_t n)
{
	bool has_both_cases = count_if(s, n, isupper) && count_if(s, n, islower);

	if (redact_is_random(s, n) || (n >= KEY_VALUE_MIN && count_if(s, n, isalnum) == n))
		return true;
	/* Versions and the names of hosts have digits too, but also dots or dashes. */
	return n > SHORT_KEY_MIN + 1 && redact_is_mixed(s, n) && !memmem(s, n, "://", 3) &&
	       (has_both_cases || !(memchr(s, '.', n) || memchr(s, '-', n) || memchr(s, '/', n)));
}

static bool is_fingerprint(const char *s, size_t n)
{
	return n > RANDOM_MIN && s[2] == ':' && s[5] == ':' &&
	       count_if(s, n, isxdigit) == n - n / 3;
}

/* True if the text is one of the words, or nothing, apart from brackets and punctuation around it.
 */
static bool is_keyword(const char *s, size_t n, const char *const *words)
{
	size_t from = n && *s == '(';

	while (n > from && strchr("),;\"'", s[n - 1]))
		n--;
	return (from && n == from) || is_word(s + from, n - from, words);
}

bool redact_value_fits(const char *name, size_t name_len, const char *s, size_t n)
{
	static const char *const sources[] = {"files", "compat", "db", "sss", "ldap", "nis",
		"systemd", "winbind", "password", NULL};
	static const char *const common[] = {"sig", "community", NULL};
	static const char *const http_keywords[] = {
		"include", "omit", "same-origin", "true", "true always", "false", "self", NULL};
	bool json = name[name_len] == '"' || name[name_len] == '\\';
	size_t word = 0;

	name_len = without_number(name, name_len);
	while (word < n && word < NAME_MAX_BYTES && !isspace((unsigned char)s[word]))
		word++;
	/* A function call such as lookup($name) is not a secret. */
	if (memmem(s, word, "($", 2) || memmem(s, word, "(\"", 2) || (*s == '(' && word < n))
		return false;
	if (is_fingerprint(s, n))
		return false;
	/* These are values of fetch(), of CORS headers and of Permissions-Policy. */
	if (has_suffix(name, name_len, "credentials") && is_keyword(s, n, http_keywords))
		return false;
	/* A setting with a common name like "key" is secret only if its value looks secret. */
	if (name_len == 3 && has_suffix(name, name_len, "key"))
		return (!json && is_like_password(s, word)) ||
		       (word >= KEY_VALUE_MIN &&
			       (redact_is_mixed(s, n) || !count_if(s, n, ispunct)));
	if (is_other_key(name, name_len) || is_word(name, name_len, common))
		return !json && is_like_password(s, word);
	if (name_len == 3 && has_suffix(name, name_len, "pin"))
		return n > 3 && count_if(s, n, isdigit) == n;
	if (has_suffix(name, name_len, "_auth") && name[name_len - 1] == 'H')
		return (memchr(s, ':', word) || memchr(s, '/', word)) && !memmem(s, word, "://", 3);
	if (name_len == 4 && has_suffix(name, name_len, "auth"))
		return word >= KEY_VALUE_MIN && (redact_is_random(s, n) || s[n - 1] == '=');
	/* Do not redact "passwd:" lines of nsswitch.conf(5), or the messages of passwd(1). */
	if (name_len == 6 && has_suffix(name, name_len, "passwd"))
		return !is_word(s, word, sources);
	/* Do not redact numbers such as "max_token 100", corosync's "token: 3000" or "pass 2". */
	if ((name_len > 4 && !strncasecmp(name, "max_", 4) &&
		    has_suffix(name, name_len, "token")) ||
		(ends_with_part(name, name_len, "token") && !json && n <= 5) ||
		(has_suffix(name, name_len, "pass") && n <= 3))
		return count_if(s, n, isdigit) != n;
	return true;
}

/* True for $NAME, $name/file or $1; a compose file doubles the $. */
static bool is_variable(const char *s, size_t n)
{
	const char *slash = memchr(s, '/', n < NAME_MAX_BYTES ? n : NAME_MAX_BYTES);

	if (slash)
		n = (size_t)(slash - s);
	if (n < 2 || s[0] != '$' || (count_if(s, n, isupper) && count_if(s, n, islower)))
		return false;
	for (size_t i = 1 + (s[1] == '$'); i < n; i++)
		if (!isalpha((unsigned char)s[i]) && s[i] != '_' && s[i] != ':' &&
			!(isdigit((unsigned char)s[i]) && !count_if(s, n, islower)))
			return false;
	return true;
}

bool redact_is_path(const char *s, size_t n)
{
	return n > 1 && n < NAME_MAX_BYTES && *s == '/' && memchr(s + 1, '/', n - 1) &&
	       count_if(s, n, isupper) * 10 < n;
}

bool redact_value_is_plain(const char *s, size_t n)
{
	static const char *const words[] = {"true", "false", "yes", "no", "on", "off", "null",
		"none", "ask", "prompt", "required", "optional", "enabled", "disabled", "always",
		"never", "auto", "read", "write", "0", "1", "...", "TOKEN", "ALL", "NOPASSWD",
		"from", "ok", "failed", "expired", "invalid", "missing", "ed25519", "rsa2048",
		/* harmless key names, and example passwords from openssl.cnf */
		"rsa4096", "id_rsa", "id_ed25519", "insta", "pass:insta",

		NULL};
	static const char *const prefixes[] = {"${", "$${", "$(", "`", "{{", "{ ", "{\"", "{\\",
		"[\"", "[\\", "[{", "['", "[ ", "[secret-", "[secret:", "/media/", "!secret ",
		"!vault ", "!env_var ", "$__", "op://", "file:/", "%d/", "<%", "# ", "%(", "/run/",
		"/etc/", "/var/", "/home/", "/opt/", "/srv/", "/usr/", "/root/", "/bin/", "/sbin/",
		"/dev/", "/mnt/", "/tmp/", "/config/", "/data/", "/certs/", "/secrets/", "./",
		"../", "~/", NULL};

	if (!n || (n == 1 && ispunct((unsigned char)*s)) ||
		(strchr("<[{", *s) && strchr(">]}:,", s[n - 1])))
		return true;
	if (has_suffix(s, n, ".pem") || has_suffix(s, n, ".key") || has_suffix(s, n, ".txt") ||
		redact_is_path(s, n))
		return true;
	return is_variable(s, n) || is_word(s, n, words) || has_prefix(s, n, prefixes);
}
