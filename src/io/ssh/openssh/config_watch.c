#include "config.h"

#include "io/ssh/openssh/config_watch.h"

#include <fnmatch.h>
#include <glob.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/ssh_config.h"

#define FILE_MAX ((size_t)4 << 20)
#define DEPTH_MAX 16   /* ssh's own limit for nested Include lines */
#define FILES_MAX 5000 /* maximum ssh_config files to read; stops recursive Include lines */

struct reading {
	struct config_watch *s;
	bool system;
	int depth, files;
};

/* Append the files that match a glob to `paths`, and their metadata to `stamp` to detect edits. */
static void find_files(struct strs *paths, struct buf *stamp, const char *pattern)
{
	glob_t found = {0};
	struct stat st;

	glob(pattern, GLOB_TILDE, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		if (stat(found.gl_pathv[i], &st))
			continue;
		strs_add(paths, found.gl_pathv[i]);
		buf_addf(stamp, "%s %llu %lld %o %lld.%ld\n", found.gl_pathv[i],
			(unsigned long long)st.st_ino, (long long)st.st_size, (unsigned)st.st_mode,
			(long long)st.st_ctim.tv_sec, st.st_ctim.tv_nsec);
	}
	globfree(&found);
}

static bool is_special(const char *keyword)
{
	static const char *const keywords[] = {"proxyjump", SETTINGS_CLIENT_ONLY, NULL};

	return str_in(keyword, keywords);
}

static void add_all(struct strs *to, const struct strs *patterns)
{
	strs_copy(to, patterns);
	if (!patterns->n)
		strs_add(to, "*");
}

static void read_files(struct reading *r, const char *pattern, const struct strs *outer);

static void read_include(struct reading *r, const char *pattern, const struct strs *block)
{
	CLEANUP_FREE char *full =
		strchr("/~", *pattern) ? xstrdup(pattern) : path_join("~/.ssh", pattern);

	/* An Include that we cannot expand may set any option. */
	if (strpbrk(pattern, "%$") || r->depth >= DEPTH_MAX || r->files >= FILES_MAX)
		add_all(&r->s->special, block);
	else
		read_files(r, full, block);
}

/* Parse an ssh_config line. `block` holds the current Host patterns; empty means any host. */
static void read_line(struct reading *r, const char *line, struct strs *block)
{
	CLEANUP(strs_finish) struct strs words = {0};
	CLEANUP_FREE char *keyword = ssh_config_split(&words, line);

	if (str_eq(keyword, "host") || str_eq(keyword, "match"))
		strs_finish(block);
	else if (is_special(keyword))
		add_all(&r->s->special, block);
	for (size_t i = 0; i < words.n; i++) {
		const char *word = words.v[i];

		if (str_eq(keyword, "host")) {
			strs_add(block, word);
			if (!str_eq(word, "*"))
				strs_add(&r->s->named, word + (*word == '!'));
		} else if (str_eq(keyword, "match")) {
			if (i && !strcasecmp(words.v[i - 1], "originalhost"))
				strs_split(&r->s->named, word, ',');
		} else if (str_eq(keyword, "include")) {
			read_include(r, word, block);
		} else if (str_eq(keyword, "identityfile")) {
			if (!str_eq(word, SETTINGS_USUAL_KEY))
				add_all(&r->s->keyed, block);
		} else if (str_eq(keyword, "gssapiauthentication")) {
			/* Ignore the system file: Debian enables GSSAPI there for all hosts. */
			if (!r->system && !strcasecmp(word, "yes"))
				add_all(&r->s->kerberos, block);
		}
	}
}

static void read_files(struct reading *r, const char *pattern, const struct strs *outer)
{
	CLEANUP(strs_finish) struct strs paths = {0};

	strs_add(&r->s->globs, pattern);
	find_files(&paths, &r->s->stamp, pattern);
	r->depth++;
	for (size_t i = 0; i < paths.n; i++, r->files++) {
		CLEANUP(strs_finish) struct strs lines = {0}, block = {0};
		CLEANUP(buf_finish) struct buf text = {0};

		add_all(&block, outer);
		if (!file_read(&text, paths.v[i], FILE_MAX, NULL))
			strs_split(&lines, buf_str(&text), '\n');
		for (size_t k = 0; k < lines.n; k++)
			read_line(r, lines.v[k], &block);
	}
	r->depth--;
}

static bool is_current(const struct config_watch *s)
{
	CLEANUP(strs_finish) struct strs paths = {0};
	CLEANUP(buf_finish) struct buf stamp = {0};

	for (size_t i = 0; i < s->globs.n; i++)
		find_files(&paths, &stamp, s->globs.v[i]);
	return s->version && str_eq(buf_str(&stamp), buf_str(&s->stamp));
}

void config_watch_update(struct config_watch *s, const char *file)
{
	static const struct strs any;
	struct reading r = {.s = s};

	if (is_current(s))
		return;
	config_watch_finish(s);
	s->version++;
	if (file)
		read_files(&r, file, &any);
	r.system = true;
	read_files(&r, SETTINGS_SYSTEM, &any);
}

void config_watch_finish(struct config_watch *s)
{
	strs_finish(&s->globs);
	buf_finish(&s->stamp);
	strs_finish(&s->named);
	strs_finish(&s->special);
	strs_finish(&s->keyed);
	strs_finish(&s->kerberos);
}

static bool matches(const char *pattern, const char *name)
{
	return strpbrk(pattern, "*?") ? !fnmatch(pattern, name, FNM_CASEFOLD)
				      : !strcasecmp(pattern, name);
}

const char *config_watch_alias(const struct config_watch *s, const struct hop *at)
{
	const char *alias = at->address;

	for (size_t i = 0; i < s->named.n; i++) {
		/* Return ssh_config's spelling of the name, since ssh is case-sensitive. */
		if (!strcasecmp(s->named.v[i], at->name))
			return s->named.v[i];
		if (matches(s->named.v[i], at->name) && !matches(s->named.v[i], at->address))
			alias = at->name;
	}
	for (size_t k = at->formerly.n; k--;)
		for (size_t i = 0; i < s->named.n; i++)
			if (!strcasecmp(s->named.v[i], at->formerly.v[k]))
				return s->named.v[i];
	return alias;
}

bool config_watch_match(const struct strs *patterns, const struct hop *at)
{
	for (size_t i = 0; i < patterns->n; i++)
		if (matches(patterns->v[i], at->name) || matches(patterns->v[i], at->address))
			return true;
	return false;
}
