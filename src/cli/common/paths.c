#include "config.h"

#include "cli/common/paths.h"

#include <errno.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/strs.h"
#include "client/client.h"
#include "server/state/serve_file.h"

#define REPO_ID_DIGITS 12

void paths_finish(struct paths *p)
{
	free(p->repo);
	free(p->state);
	free(p->socket);
	free(p->config);
	*p = (struct paths){0};
}

static char *home_dir(void)
{
	const char *dir = getenv("HOME");
	const struct passwd *pw;

	if (!str_empty(dir))
		return xstrdup(dir);
	pw = getpwuid(getuid());
	return xstrdup(pw ? pw->pw_dir : "/");
}

static char *state_below(const char *base, const char *repo)
{
	CLEANUP_FREE char *real = realpath(repo, NULL);
	char hex[SHA256_HEX];

	sha256_hex(hex, real ? real : repo, strlen(real ? real : repo));
	hex[REPO_ID_DIGITS] = '\0';
	return xasprintf("%s/opsdeck/%s", base, hex);
}

char *paths_state_of(const char *home, const char *repo)
{
	CLEANUP_FREE char *base = path_join(home, ".local/state");

	return state_below(base, repo);
}

char *paths_state(const char *repo)
{
	const char *base = getenv("XDG_STATE_HOME");
	CLEANUP_FREE char *of_home = NULL;

	if (!str_empty(base) && *base == '/')
		return state_below(base, repo);
	of_home = home_dir();
	return paths_state_of(of_home, repo);
}

char *paths_around(void)
{
	CLEANUP_FREE char *dir = getcwd(NULL, 0);

	while (dir) {
		CLEANUP_FREE char *git = path_join(dir, ".git"),
				  *fleet = path_join(dir, "fleet.yml");
		CLEANUP_FREE char *up = path_dir(dir);

		if (file_exists(git) && file_exists(fleet))
			return TAKE(dir);
		if (str_eq(up, dir))
			break;
		str_set(&dir, up);
	}
	return NULL;
}

char *paths_worktree(const struct paths *p)
{
	CLEANUP_FREE char *fleet = p->repo ? path_join(p->repo, "fleet.yml") : NULL;

	return fleet && file_exists(fleet) ? xstrdup(p->repo) : paths_around();
}

/* Like realpath, but also accepts a path that does not exist yet. Caller frees. */
static char *absolute(const char *path)
{
	char *real = realpath(path, NULL);
	CLEANUP_FREE char *dir = NULL;

	if (real)
		return real;
	if (*path == '/')
		return xstrdup(path);
	dir = getcwd(NULL, 0);
	return path_join(dir ? dir : "/", path);
}

static int read_serve_file(struct paths *out, const char *path, struct err *e)
{
	struct serve_file file;

	if (serve_file_load(&file, path, e))
		return -1;
	out->config = xstrdup(path);
	out->repo = xstrdup(file.repo);
	out->state = xstrdup(file.state);
	out->socket = xstrdup(file.socket);
	serve_file_finish(&file);
	return 0;
}

static int find_repo(struct paths *out, const char *hint, struct err *e)
{
	const char *env = getenv("OPSDECK_REPO");

	if (!hint && !out->repo) {
		out->repo = paths_around();
		if (out->repo)
			return 0;
		hint = str_empty(env) ? NULL : env;
	}
	if (hint) {
		free(out->repo);
		out->repo = realpath(hint, NULL);
		if (!out->repo)
			return err_sys(e, errno, "%s", hint);
	}
	if (!out->repo)
		return err_set(e, ERR_MISSING,
			"there is no ops repo here: go to one, name it with --repo or "
			"$OPSDECK_REPO, "
			"or make one with `opsdeck init DIR`");
	return 0;
}

static void override_path(char **field, const char *hint)
{
	if (!hint)
		return;
	free(*field);
	*field = absolute(hint);
}

/* True if `opsdeck setup` has handed the user's store over to the systemd service. */
static bool has_moved(const struct paths *p)
{
	CLEANUP_FREE char *mark = xasprintf(CLIENT_MOVED_FORMAT, p->state);

	return !p->config && file_exists(mark) && file_exists(SERVE_FILE_SYSTEM);
}

int paths_find(struct paths *out, const struct paths_hints *hints, struct err *e)
{
	const char *env_state = getenv("OPSDECK_STATE");
	bool own = hints->repo || hints->state || getenv("OPSDECK_REPO");

	*out = (struct paths){0};
	if (hints->config ? read_serve_file(out, hints->config, e)
			  : !own && file_exists(SERVE_FILE_SYSTEM) &&
				    read_serve_file(out, SERVE_FILE_SYSTEM, e)) {
		paths_finish(out);
		return -1;
	}
	out->system = !hints->config && out->config;
	/* With --state, a missing ops repo is no error: the server knows the repo's path. */
	if (find_repo(out, hints->repo, e) && !hints->state) {
		paths_finish(out);
		return -1;
	}
	override_path(&out->state, hints->state);
	if (!out->state && !str_empty(env_state))
		override_path(&out->state, env_state);
	if (!out->state)
		out->state = paths_state(out->repo);
	if (!hints->state && has_moved(out)) {
		paths_finish(out);
		if (paths_find(out, &(struct paths_hints){.config = SERVE_FILE_SYSTEM}, e))
			return -1;
		out->system = true;
	}
	override_path(&out->socket, hints->socket);
	if (!out->socket)
		out->socket = path_join(out->state, "sock");
	return 0;
}
