#include "config.h"

#include "config/roles.h"

#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/event/sock.h"
#include "base/mem.h"
#include "model/fleet/as_root.h"
#include "io/git/repo.h"

static bool user_uid(const char *name, uid_t *uid)
{
	const struct passwd *pw;
	long long number;

	if (str_int(name, 0, (long long)(uid_t)-2, &number)) {
		*uid = (uid_t)number;
		return true;
	}
	pw = getpwnam(name);
	if (pw)
		*uid = pw->pw_uid;
	return pw;
}

static bool group_gid(const char *name, gid_t *gid)
{
	const struct group *gr;
	long long number;

	if (str_int(name, 0, (long long)(gid_t)-2, &number)) {
		*gid = (gid_t)number;
		return true;
	}
	gr = getgrnam(name);
	if (gr)
		*gid = gr->gr_gid;
	return gr;
}

static bool names_peer(const char *entry, const struct sock_peer *peer)
{
	uid_t uid;
	gid_t gid;

	if (*entry != '@')
		return user_uid(entry, &uid) && uid == peer->uid;
	if (!group_gid(entry + 1, &gid))
		return false;
	for (size_t i = 0; i < peer->group_count; i++)
		if (peer->groups[i] == gid)
			return true;
	return false;
}

static bool lists_peer(const struct strs *list, const struct sock_peer *peer)
{
	for (size_t i = 0; i < list->n; i++)
		if (names_peer(list->v[i], peer))
			return true;
	return false;
}

enum role role_of_peer(const struct strs members[ROLE_COUNT], bool on_demand, uid_t self,
	const struct sock_peer *peer)
{
	static const enum role from_highest[] = {ROLE_OPERATOR, ROLE_AGENT, ROLE_VIEWER};

	if (on_demand && peer->uid == self)
		return ROLE_OPERATOR;
	for (size_t i = 0; i < sizeof from_highest / sizeof *from_highest; i++)
		if (lists_peer(&members[from_highest[i]], peer))
			return from_highest[i];
	return ROLE_NONE;
}

/* Look up a user's uid and groups, in the form used for clients of the server's socket. */
static bool as_peer(struct sock_peer *out, const char *entry)
{
	const struct passwd *pw;
	uid_t uid;
	int n = 64;

	*out = (struct sock_peer){0};
	if (*entry == '@' || !user_uid(entry, &uid))
		return false;
	out->uid = uid;
	pw = getpwuid(uid);
	if (!pw)
		return true;
	out->groups = xcalloc((size_t)n, sizeof *out->groups);
	if (getgrouplist(pw->pw_name, pw->pw_gid, out->groups, &n) < 0)
		n = 64;
	out->group_count = (size_t)n;
	return true;
}

enum role role_of_uid(const struct strs members[ROLE_COUNT], bool on_demand, uid_t self, uid_t uid)
{
	CLEANUP_FREE char *entry = xasprintf("%lu", (unsigned long)uid);
	struct sock_peer peer;
	enum role role =
		as_peer(&peer, entry) ? role_of_peer(members, on_demand, self, &peer) : ROLE_NONE;

	free(peer.groups);
	return role;
}

static void group_logins(struct strs *out, const char *name)
{
	const struct group *gr = getgrnam(name);
	const struct passwd *pw;
	gid_t gid;
	long long number;

	if (!gr && str_int(name, 0, (long long)(gid_t)-2, &number))
		gr = getgrgid((gid_t)number);
	if (!gr)
		return;
	gid = gr->gr_gid;
	for (char **member = gr->gr_mem; *member; member++)
		strs_add_once(out, *member);
	setpwent();
	while ((pw = getpwent()))
		if (pw->pw_gid == gid)
			strs_add_once(out, pw->pw_name);
	endpwent();
}

void role_logins(struct strs *out, const char *entry)
{
	const struct passwd *pw;
	long long number;

	if (*entry == '@') {
		group_logins(out, entry + 1);
		return;
	}
	pw = str_int(entry, 0, (long long)(uid_t)-2, &number) ? getpwuid((uid_t)number) : NULL;
	strs_add_once(out, pw ? pw->pw_name : entry);
}

static bool may_become_root(const struct sock_peer *peer)
{
	if (peer->uid == 0)
		return true;
	for (size_t i = 0; i < peer->group_count; i++) {
		const struct group *gr = getgrgid(peer->groups[i]);

		if (gr && group_leads_to_root(gr->gr_name))
			return true;
	}
	return false;
}

bool roles_agent_separated(const struct strs members[ROLE_COUNT], bool on_demand, uid_t self)
{
	const struct strs *agents = &members[ROLE_AGENT];
	CLEANUP(strs_finish) struct strs logins = {0};
	bool separated = true;

	for (size_t i = 0; i < agents->n; i++) {
		if (strs_has(&members[ROLE_OPERATOR], agents->v[i]))
			separated = false;
		role_logins(&logins, agents->v[i]);
	}
	for (size_t i = 0; i < logins.n && separated; i++) {
		struct sock_peer peer;

		if (!as_peer(&peer, logins.v[i])) /* the account does not exist yet */
			continue;
		if (may_become_root(&peer) || (on_demand && peer.uid == self) ||
			lists_peer(&members[ROLE_OPERATOR], &peer))
			separated = false;
		free(peer.groups);
	}
	return separated;
}

char *user_name(uid_t uid)
{
	const struct passwd *pw = getpwuid(uid);

	return pw ? xstrdup(pw->pw_name) : xasprintf("%lu", (unsigned long)uid);
}

bool user_person(struct repo_person *out, const char *user, uid_t uid)
{
	struct utsname u;

	*out = (struct repo_person){0};
	if (uid == geteuid() || str_empty(user))
		return false;
	out->name = xstrdup(user);
	out->email = xasprintf("%s@%s", user, uname(&u) == 0 ? u.nodename : "localhost");
	return true;
}

void user_for_local_hosts(struct fleet *f, bool on_demand)
{
	CLEANUP_FREE char *me = on_demand ? user_name(geteuid()) : NULL;

	fleet_set_local_logins(f, me);
}
