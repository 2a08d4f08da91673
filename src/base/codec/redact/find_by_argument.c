/* Finds secrets by their position among the arguments of a program or a directive. */
#include "config.h"

#include <string.h>

#include "base/codec/redact/scan.h"

#define USER_MAX 256

static const struct scan_program {
	const char *name;
	/* Options that take a secret. A trailing blank means the secret is the next word. */
	const char *options[9];
	char user_end;	/* separator between user and secret, as in USER:SECRET */
	char value_end; /* character that ends the secret, such as a comma */
	bool wraps;	/* true if the program runs another command, as sshpass does */
} programs[] = {
	{.name = "mysql", .options = {"-p"}},
	{.name = "mysqldump", .options = {"-p"}},
	{.name = "mysqladmin", .options = {"-p"}},
	{.name = "mysqlcheck", .options = {"-p"}},
	{.name = "mariadb", .options = {"-p"}},
	{.name = "mariadb-dump", .options = {"-p"}},
	{.name = "mariadb-admin", .options = {"-p"}},
	{.name = "7z", .options = {"-p"}},
	{.name = "7za", .options = {"-p"}},
	{.name = "curl",
		.options = {"-u ", "-u", "--user ", "--user=", "--proxy-user "},
		.user_end = ':'},
	{.name = "smbclient", .options = {"-U ", "--user="}, .user_end = '%'},
	{.name = "lftp", .options = {"-u "}, .user_end = ','},
	{.name = "sshpass", .options = {"-p ", "-p"}, .wraps = true},
	{.name = "mongo", .options = {"-p "}},
	{.name = "mongosh", .options = {"-p "}},
	{.name = "mongodump", .options = {"-p "}},
	{.name = "mongorestore", .options = {"-p "}},
	{.name = "ipmitool", .options = {"-P "}},
	{.name = "mosquitto_pub", .options = {"-P "}},
	{.name = "mosquitto_sub", .options = {"-P "}},
	{.name = "zip", .options = {"-P "}},
	{.name = "unzip", .options = {"-P "}},
	{.name = "upscmd", .options = {"-p "}},
	{.name = "upsrw", .options = {"-p "}},
	{.name = "pihole", .options = {"-p ", "setpassword "}},
	{.name = "cifs", .options = {"username=", "user="}, .user_end = '%', .value_end = ','},
	{.name = "redis-cli", .options = {"-a "}},
	{.name = "ldapsearch", .options = {"-w "}},
	{.name = "snmpget", .options = {"-c ", "-A ", "-X "}},
	{.name = "snmpwalk", .options = {"-c ", "-A ", "-X "}},
	{.name = "openssl", .options = {"-k ", "pass:"}},
	{.name = "docker login", .options = {"-p "}},
	{.name = "podman login", .options = {"-p "}},
	{.name = "machine", .options = {"password "}},
	{.name = "poll", .options = {"password "}},
	{.name = "createUser", .options = {"MD5 ", "SHA ", "SHA-256 ", "SHA-512 ", "DES ", "AES "}},
	{.name = "IDENTIFIED", .options = {"BY "}},
	{.name = "WITH", .options = {"PASSWORD "}},
	{.name = "sqlcmd", .options = {"-P "}},
	{.name = "stats", .options = {"auth "}, .user_end = ':'},
};

/* Configuration directives that take a secret, and the number of arguments before the secret. */
static const struct {
	const char *name;
	int before;
	char user_end; /* if set, the argument is USER:SECRET@HOST */
} directives[] = {{"MONITOR", 3, 0}, {"rocommunity", 0, 0}, {"rocommunity6", 0, 0},
	{"rwcommunity", 0, 0}, {"rwcommunity6", 0, 0}, {"trapcommunity", 0, 0}, {"com2sec", 2, 0},
	{"trapsink", 1, 0}, {"trap2sink", 1, 0}, {"dns cloudflare", 0, 0}, {"dns duckdns", 0, 0},
	{"dns hetzner", 0, 0}, {"acme_dns", 1, 0}, {"dns digitalocean", 0, 0}, {"dns gandi", 0, 0},
	{"dns linode", 0, 0}, {"dns vultr", 0, 0}, {"dns ionos", 0, 0}, {"CERTIDENT", 1, 0},
	{"informsink", 1, 0}, {"com2sec6", 2, 0}, {"register =>", 0, ':'}, {"htpasswd -b", 2, 0},
	{"htpasswd -nb", 1, 0}, {"sentinel auth-pass", 1, 0}};

/* Return the offset of the next argument in a command line or JSON list; `at` if there is none. */
static size_t next_word(const struct scan *t, size_t at)
{
	return scan_skip(t, scan_starts_with(t, at, "\",") ? at + 2 : at, " \t");
}

static size_t argument_end(struct scan *t, size_t at)
{
	if (scan_skip(t, at, "\"'") == at)
		return scan_value_end(t, REACH_WORD, at);
	return scan_skip(t, scan_quoted_end(t, at + 1, t->s[at], 0), "\"'");
}

static bool is_at(const struct scan *t, const char *word)
{
	return scan_starts_with(t, t->at, word) &&
	       next_word(t, t->at + strlen(word)) > t->at + strlen(word);
}

static bool replace_word(struct scan *t, size_t at, char user_end, char value_end)
{
	const char *rest;
	size_t from = scan_skip(t, at, "\\"), to;

	scan_advance(t, at);
	if (scan_starts_with(t, at, "-") || (t->line.in_string && scan_starts_with(t, at, "\"")))
		return false;
	if (scan_skip(t, from, "\"'") > from) {
		to = scan_quoted_end(t, from + 1, t->s[from], from - at);
		from++;
	} else {
		from = at;
		to = scan_value_end(t, REACH_WORD, at);
	}
	if (t->line.in_string && to > scan_value_end(t, REACH_STRING, at))
		to = scan_value_end(t, REACH_STRING, at);
	if (user_end) {
		rest = from < to ? memchr(t->s + from, user_end,
					   to - from < USER_MAX ? to - from : USER_MAX)
				 : NULL;
		from = rest ? (size_t)(rest - t->s) + 1 : to;
	}
	if (from < to && value_end && (rest = memchr(t->s + from, value_end, to - from)))
		to = (size_t)(rest - t->s);
	return scan_replace(t, from, to, "");
}

static bool replace_option(struct scan *t, const struct scan_program *p)
{
	static const char *const of_find[] = {"-print", "-perm ", "-prune", "-path ", NULL};
	size_t flags = scan_skip(t, t->at + 1, "fksSLiv");

	if (scan_any(t, t->at, of_find))
		return false;
	/* Handle combined options, as in curl -sku. */
	if (p->user_end && t->s[t->at] == '-' && scan_starts_with(t, flags, "u "))
		return replace_word(t, next_word(t, flags + 1), p->user_end, 0);
	for (const char *const *option = p->options; *option; option++) {
		size_t n = strcspn(*option, " "), at = t->at + n;

		if (at > t->n || memcmp(t->s + t->at, *option, n) != 0 ||
			((*option)[n] && next_word(t, at) == at))
			continue;
		if (p->wraps)
			t->program = NULL;
		return replace_word(
			t, (*option)[n] ? next_word(t, at) : at, p->user_end, p->value_end);
	}
	/* With a wrapper like sshpass, a later -p belongs to the wrapped command, so stop. */
	if (p->wraps && t->s[t->at] == '-')
		t->program = NULL;
	return false;
}

static bool replace_directive(struct scan *t)
{
	for (size_t i = 0; i < sizeof directives / sizeof *directives; i++) {
		size_t at;

		if (*directives[i].name != t->s[t->at] || !is_at(t, directives[i].name))
			continue;
		at = next_word(t, t->at + strlen(directives[i].name));
		for (int k = 0; k < directives[i].before; k++)
			at = next_word(t, argument_end(t, at));
		return replace_word(
			t, at, directives[i].user_end, directives[i].user_end ? '@' : 0);
	}
	return false;
}

/* Redact "echo SECRET | PROGRAM" if the program reads a password. */
static bool replace_piped(struct scan *t)
{
	static const char *const readers[] = {"sudo -S", "docker login", "podman login",
		"cryptsetup", "zfs load-key", "kinit", NULL};
	size_t at = next_word(t, t->at + strlen("echo")), end;

	if (scan_starts_with(t, at, "-n "))
		at = next_word(t, at + 2);
	end = scan_skip(t, argument_end(t, at), " ");
	if (!scan_starts_with(t, end, "|"))
		return false;
	end = scan_skip(t, end + 1, " ");
	if (scan_starts_with(t, end, "chpasswd"))
		return replace_word(t, at, ':', 0);
	return scan_any(t, end, readers) && replace_word(t, at, 0, 0);
}

/* True if a word that looks like a program is really a container's name or a cron job's user. */
static bool is_other_name(const struct scan *t, const char *word)
{
	return scan_follows(t, t->at, "--name ") ||
	       (scan_follows(t, t->at, "* ") &&
		       scan_starts_with(t, next_word(t, t->at + strlen(word)), "/"));
}

bool scan_argument(struct scan *t)
{
	if (t->program && replace_option(t, t->program))
		return true;
	for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
		if (*programs[i].name == t->s[t->at] && is_at(t, programs[i].name) &&
			!is_other_name(t, programs[i].name))
			t->program = &programs[i];
	if (is_at(t, "echo"))
		return replace_piped(t);
	if (scan_follows(t, t->at, "{ "))
		return replace_directive(t);
	return t->at - t->line.text <= 2 && t->at == scan_skip(t, t->line.text, "# ") &&
	       replace_directive(t);
}
