#include "config.h"

#include "model/fleet/package.h"

#include <string.h>

#define DIGITS "0123456789"
#define LOWER "abcdefghijklmnopqrstuvwxyz"
#define UPPER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* Nothing may ask questions, and needrestart may not restart services that the view did not name.
 * env_keep cannot do this: debconf evaluates DEBIAN_FRONTEND as Perl. */
#define ENV "/usr/bin/env"
#define APT_GET                                                                                    \
	"DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none NEEDRESTART_SUSPEND=1 "      \
	"/usr/bin/apt-get "
#define PINNED                                                                                     \
	"-qy --only-upgrade --allow-downgrades --no-remove "                                       \
	"-o Dir::Etc::Preferences=/dev/stdin -o Dir::Etc::PreferencesParts=/dev/null "

static const char *const commands[PACKAGE_ACT_COUNT] = {
	[PACKAGE_USERS] = "/usr/bin/grep -rls --include=maps --exclude-dir=task "
			  "--exclude-dir=net --exclude-dir=sys -f - /proc",
	[PACKAGE_SIMULATE] = ENV " " APT_GET PINNED "--simulate install",
	[PACKAGE_INSTALL] = ENV
	" " APT_GET PINNED "-o DPkg::Lock::Timeout=" PACKAGE_LOCK_SECONDS " -o DPkg::Use-Pty=0 "
	"-o DPkg::Options::=--force-confdef -o DPkg::Options::=--force-confold install",
};

static bool is_word(const char *s, const char *first, const char *others)
{
	return strspn(s, first) && !s[strspn(s, others)] && strlen(s) <= PACKAGE_WORD_MAX;
}

bool package_is_name(const char *s)
{
	return is_word(s, LOWER DIGITS, LOWER DIGITS "+-.:") && !str_ends(s, "-");
}

bool package_is_version(const char *s)
{
	return is_word(s, DIGITS, LOWER UPPER DIGITS "+-.:~");
}

void package_argv(struct strs *out, const char *name, enum package_act act)
{
	strs_split(out, commands[act], ' ');
	if (act != PACKAGE_USERS)
		strs_add(out, name);
}

enum identity package_identity(enum package_act act)
{
	return act == PACKAGE_USERS ? IDENTITY_READ : IDENTITY_APPLY;
}

bool package_is_rule(const char *path, const char *args)
{
	const char *name = args ? strrchr(args, ' ') : NULL;
	bool found = false;

	if (!str_eq(path, ENV) || !name || !package_is_name(name + 1))
		return false;
	for (int act = PACKAGE_SIMULATE; act <= PACKAGE_INSTALL; act++) {
		const char *fixed = commands[act] + strlen(ENV " ");

		found = found || (str_starts(args, fixed) && args + strlen(fixed) == name);
	}
	return found;
}
