#include "config.h"

#include "change/state/path_safety.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "model/fleet/as_root.h"

#define STICKY 01000u
#define GROUP_WRITES 0020u
#define OTHERS_WRITE 0002u

void folders_finish(struct folders *f)
{
	for (size_t i = 0; i < f->n; i++)
		free(f->v[i].path);
	free(f->v);
	*f = (struct folders){0};
}

/* In a folder with the sticky bit, only its owner and the owner of an entry can replace the entry.
 */
static bool group_writes(const struct folder *d)
{
	return (d->mode & GROUP_WRITES) && !(d->mode & STICKY);
}

/* ---- accounts: lines of passwd(5) with 7 fields, and of group(5) with 4 ---- */

enum { PASSWD_NAME, PASSWD_UID = 2, PASSWD_GID, PASSWD_FIELDS = 7 };
enum { GROUP_NAME, GROUP_GID = 2, GROUP_MEMBERS, GROUP_FIELDS };

struct accounts {
	struct strs *lines; /* split into fields */
	size_t n;
};

static void read_accounts(struct accounts *a, const char *text)
{
	struct strs lines = {0};

	strs_split(&lines, text ? text : "", '\n');
	a->lines = xcalloc(lines.n + 1, sizeof *a->lines);
	for (size_t i = 0; i < lines.n; i++) {
		strs_split(&a->lines[a->n], lines.v[i], ':');
		a->n++;
	}
	strs_finish(&lines);
}

static void accounts_finish(struct accounts *a)
{
	for (size_t i = 0; i < a->n; i++)
		strs_finish(&a->lines[i]);
	free(a->lines);
}

static bool is_number(const char *text, long id)
{
	long long n;

	return str_int(text, 0, 0xffffffffLL, &n) && n == id;
}

/* The account with this uid, or this name; NULL if the host does not know it. */
static const struct strs *find_user(const struct accounts *a, const char *name, long uid)
{
	for (size_t i = 0; i < a->n; i++) {
		const struct strs *l = &a->lines[i];

		if (l->n == PASSWD_FIELDS &&
			(name ? str_eq(l->v[PASSWD_NAME], name) : is_number(l->v[PASSWD_UID], uid)))
			return l;
	}
	return NULL;
}

static bool lists_member(const struct strs *group, const char *name)
{
	CLEANUP(strs_finish) struct strs members = {0};

	strs_split(&members, group->v[GROUP_MEMBERS], ',');
	return strs_has(&members, name);
}

/* gid: the user's own group, or NULL if not known */
static bool may_become_root(const struct accounts *a, const char *name, const char *gid)
{
	for (size_t i = 0; i < a->n; i++) {
		const struct strs *g = &a->lines[i];

		if (g->n == GROUP_FIELDS && group_leads_to_root(g->v[GROUP_NAME]) &&
			(str_eq(g->v[GROUP_GID], gid) || lists_member(g, name)))
			return true;
	}
	return false;
}

/* ---- the judgement ---- */

struct path_judge {
	struct accounts accounts;
	long own_uid;
};

static bool trusts_user(const struct path_judge *j, const struct strs *user, const char *uid)
{
	return str_eq(uid, "0") || is_number(uid, j->own_uid) ||
	       may_become_root(&j->accounts, user ? user->v[PASSWD_NAME] : uid,
		       user ? user->v[PASSWD_GID] : NULL);
}

/* A directory service may list a group's members without listing their accounts. */
static bool trusts_listed(struct path_judge *j, const struct strs *group)
{
	struct strs members = {0};
	bool trusted = true;

	strs_split(&members, group->v[GROUP_MEMBERS], ',');
	for (size_t i = 0; i < members.n && trusted; i++)
		trusted = !*members.v[i] || find_user(&j->accounts, members.v[i], 0) ||
			  trusts_user(j, NULL, members.v[i]);
	strs_finish(&members);
	return trusted;
}

/* The first member of the group who is not trusted, or the group if its members are not all known;
 * NULL if all are trusted. */
static const char *stranger_in(struct path_judge *j, long gid)
{
	bool known = false;

	for (size_t i = 0; i < j->accounts.n; i++) {
		const struct strs *g = &j->accounts.lines[i];

		if (g->n != GROUP_FIELDS || !is_number(g->v[GROUP_GID], gid))
			continue;
		known = true;
		for (size_t k = 0; k < j->accounts.n; k++) {
			const struct strs *u = &j->accounts.lines[k];

			if (u->n == PASSWD_FIELDS &&
				(is_number(u->v[PASSWD_GID], gid) ||
					lists_member(g, u->v[PASSWD_NAME])) &&
				!trusts_user(j, u, u->v[PASSWD_UID]))
				return u->v[PASSWD_NAME];
		}
		if (!trusts_listed(j, g))
			return g->v[GROUP_NAME];
	}
	return known ? NULL : "an unknown group";
}

static int check_folder(
	struct path_judge *j, const struct folder *d, const char *path, struct err *e)
{
	char uid[24];
	const struct strs *user = find_user(&j->accounts, NULL, d->uid);
	const char *stranger = NULL;

	snprintf(uid, sizeof uid, "%ld", d->uid);
	if (!trusts_user(j, user, uid))
		return err_set(e, ERR_REFUSED,
			"%s: %s owns %s, and could replace the program at any moment: install it "
			"as root, for example in /usr/local/sbin",
			path, user ? user->v[PASSWD_NAME] : uid, d->path);
	if (d->mode & STICKY)
		return 0;
	if (d->mode & OTHERS_WRITE)
		return err_set(e, ERR_REFUSED,
			"%s: anybody could replace it at any moment: `chmod o-w %s`", path,
			d->path);
	if (!group_writes(d))
		return 0;
	stranger = d->has_acl ? "somebody" : stranger_in(j, d->gid);
	if (!stranger)
		return 0;
	return err_set(e, ERR_REFUSED, "%s: %s could replace it at any moment: `%s %s`", path,
		stranger, d->has_acl ? "setfacl -b" : "chmod g-w", d->path);
}

int folders_check(const struct folders *f, const char *path, const char *accounts, long own_uid,
	struct err *e)
{
	struct path_judge j = {.own_uid = own_uid};
	int rc = 0;

	read_accounts(&j.accounts, accounts);
	for (size_t i = 0; i < f->n && rc == 0; i++)
		rc = check_folder(&j, &f->v[i], path, e);
	accounts_finish(&j.accounts);
	return rc;
}
