/* Assigns each client a role, by comparing the client's uid and groups with lists in serve.yml. */
#ifndef OPSDECK_CONFIG_ROLES_H
#define OPSDECK_CONFIG_ROLES_H

#include <sys/types.h>

#include "model/permissions.h"
#include "base/strs.h"
#include "model/fleet/host.h"

struct repo_person;
struct sock_peer;

/*
 * Return the highest role whose `members` name the peer (operator, agent, viewer), or ROLE_NONE.
 * The uid of an on-demand server (`self`) is an operator. Groups are looked up at each call, so a
 * change takes effect immediately.
 */
enum role role_of_peer(const struct strs members[ROLE_COUNT], bool on_demand, uid_t self,
	const struct sock_peer *peer);

/* The role that a user would have now. */
enum role role_of_uid(const struct strs members[ROLE_COUNT], bool on_demand, uid_t self, uid_t uid);

/* Append the logins for an entry of a role: the user itself, or the members of an @group. */
void role_logins(struct strs *out, const char *entry);

/* False if an agent could approve its own proposals, as an operator or by becoming root. */
bool roles_agent_separated(const struct strs members[ROLE_COUNT], bool on_demand, uid_t self);

/* The login name, or the uid in decimal if there is none. Caller frees. */
char *user_name(uid_t uid);
/* Set the logins of the local host: the current user if the server was started on demand. */
void user_for_local_hosts(struct fleet *f, bool on_demand);

/* Fill in the author of a commit from the login alone: max <max@bastion>. Return false for the
 * server's own user, whose name and address git's configuration has. The caller finishes *out. */
bool user_person(struct repo_person *out, const char *user, uid_t uid);

#endif
