/* Secrets that are known by their place among the arguments of a program or a directive. */
#include "config.h"

#include <ctype.h>
#include <string.h>

#include "codec/redact_scan.h"

static const struct scan_program {
	const char *name;
	const char *options[9]; /* the secret follows; a final blank means "as the next word" */
	char user_end;		/* the value begins with a user's name and this byte */
	bool wraps;		/* another command follows */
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
		.options = {"-u ", "-u", "--user ", "--user=", "--proxy-user ", "-su ", "-sSu ",
			"-fsSu "},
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
	{.name = "stats", .options = {"auth "}, .user_end = ':'},
};

/* Directives that begin a line, and how many arguments come before the secret. */
static const struct {
	const char *name;
	int before;
} directives[] = {{"MONITOR", 3}, {"rocommunity", 0}, {"rocommunity6", 0}, {"rwcommunity", 0},
	{"rwcommunity6", 0}, {"trapcommunity", 0}, {"com2sec", 2}, {"trapsink", 1},
	{"trap2sink", 1}, {"dns cloudflare", 0}, {"dns duckdns", 0}, {"dns hetzner", 0},
	{"acme_dns", 1}};

/* Where the next argument begins, in a command line or a JSON list; `at` if none follows. */
static size_t next_word(const struct scan *t, size_t at)
{
	return scan_skip(t, scan_starts_with(t, at, "\",") ? at + 2 : at, " \t");
}

static bool is_at(const struct scan *t, const char *word)
{
	return scan_starts_with(t, t->at, word) &&
	       next_word(t, t->at + strlen(word)) > t->at + strlen(word);
}

static bool replace_word(struct scan *t, size_t at, char user_end)
{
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
	while (user_end && from < to && t->s[from++] != user_end)
		;
	return scan_replace(t, from, to, "");
}

static bool replace_option(struct scan *t, const struct scan_program *p)
{
	for (const char *const *option = p->options; *option; option++) {
		size_t n = strcspn(*option, " "), at = t->at + n;

		if (at > t->n || memcmp(t->s + t->at, *option, n) != 0 ||
			((*option)[n] && next_word(t, at) == at))
			continue;
		if (p->wraps)
			t->program = NULL;
		return replace_word(t, (*option)[n] ? next_word(t, at) : at, p->user_end);
	}
	/* With another option, the next -p belongs to the wrapped command. */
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
			at = next_word(t, scan_value_end(t, REACH_WORD, at));
		return replace_word(t, at, 0);
	}
	return false;
}

bool scan_argument(struct scan *t)
{
	if (t->program && replace_option(t, t->program))
		return true;
	for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
		if (*programs[i].name == t->s[t->at] && is_at(t, programs[i].name))
			t->program = &programs[i];
	return t->at - t->line.text <= 2 && t->at == scan_skip(t, t->line.text, "# ") &&
	       replace_directive(t);
}
