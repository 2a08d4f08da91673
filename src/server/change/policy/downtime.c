/* What goes down with the guests and hosts that a change stops, and whether the bastion does. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "config/proposal/review.h"
#include "model/guests.h"
#include "server/change/apply/reboots.h"
#include "server/change/apply/waves.h"
#include "server/change/policy/internal.h"

#define BASTION_MIN_MIB 256

enum downtime { STAYS_UP, RESTARTS, STAYS_DOWN };

static enum downtime guest_downtime(const struct step *s, const struct guest *g)
{
	static const char *const stopping[] = {"shutdown", "stop", "destroy", "suspend", NULL};

	for (size_t i = 0; stopping[i]; i++)
		if (step_does_to_guest(s, stopping[i]))
			return STAYS_DOWN;
	if (step_does_to_guest(s, "rollback"))
		return s->argv.n ? STAYS_DOWN : RESTARTS;
	if (!s->argv.n && step_does_to_guest(s, "restore"))
		return RESTARTS;
	if (step_does_to_guest(s, "migrate"))
		return str_eq(g->kind, "CT") ? RESTARTS : STAYS_UP;
	return step_does_to_guest(s, "reboot") || step_does_to_guest(s, "reset") ? RESTARTS
										 : STAYS_UP;
}

static enum downtime host_downtime(const struct step *s)
{
	const char *program = s->argv.n ? path_base(s->argv.v[0]) : NULL;

	if (step_reboots(s))
		return RESTARTS;
	if (str_eq(program, "shutdown") && !strs_has(&s->argv, "-c"))
		return strs_has(&s->argv, "-r") ? RESTARTS : STAYS_DOWN;
	if (str_eq(program, "systemctl"))
		return strs_has(&s->argv, "poweroff") || strs_has(&s->argv, "halt") ? STAYS_DOWN
										    : STAYS_UP;
	return str_eq(program, "poweroff") || str_eq(program, "halt") ? STAYS_DOWN : STAYS_UP;
}

static bool starts_at_boot(const struct guest *g)
{
	return values_find(g->item->values, "onboot").len;
}

/* ---- the bastion ---- */

static bool is_bastion(const struct decide_input *in, const struct guest *g)
{
	return !g->is_halted && guest_has_mac(g, in->own_macs);
}

/* True for a verb or option that stops a guest or cuts it off. Proxmox accepts abbreviations. */
static bool is_stopping_word(const char *word, const char *rest, const struct guest *g)
{
	static const char *const verbs[] = {"shutdown", "stopped", "stopall", "disabled", "destroy",
		"suspend", "freeze", "kill", "reboot", "reset", "restart", "rollback", NULL};
	long value = rest ? strtol(rest, NULL, 10) : 0;

	if (strlen(word) < 2)
		return false;
	for (size_t i = 0; verbs[i]; i++)
		if (str_starts(verbs[i], word))
			return true;
	return (str_starts("onboot", word) && value != 1) ||
	       (str_starts("memory", word) && value < BASTION_MIN_MIB) || str_eq(word, "net0") ||
	       ((str_starts("migrate", word) || str_starts("relocate", word)) &&
		       str_eq(g->kind, "CT"));
}

/* True for a step like `lxc-stop -n 100` or a stop of pve-guests, in any order of its words. */
static bool seems_to_stop(const struct step *s, const struct guest *g)
{
	static const char *const tools[] = {
		"pct", "qm", "pvesh", "pvenode", "pve", "ha", "lxc", "vzdump", NULL};
	static const char *const halts[] = {"poweroff", "halt", "shutdown", "reboot", NULL};
	static const char *const all[] = {"guests", "stopall", NULL};
	CLEANUP_FREE char *text = s->argv.n ? strs_join(&s->argv, " ")
					    : xasprintf("%s %s", s->verb ? s->verb : "", s->object);
	char *rest = text + (s->argv.n ? path_base(s->argv.v[0]) - s->argv.v[0] : 0);
	bool has_guest = str_starts(rest, "pvenode sto") && str_eq(s->host, g->node->name);
	bool has_tool = false, has_verb = false, is_inside = false;

	for (const char *word; (word = strsep(&rest, " /:@=.,;-"));) {
		is_inside |= str_eq(word, "exec");
		has_tool |= str_in(word, tools);
		has_verb |= str_in(word, halts) || (!is_inside && is_stopping_word(word, rest, g));
		has_guest |=
			str_in(word, all) ? str_eq(s->host, g->node->name) : str_eq(word, g->vmid);
	}
	return has_tool && has_verb && has_guest && !step_script(s) && !step_changes_path(s);
}

/* Return what to do instead of a step that would stop the bastion, which is `g`; or NULL. */
static const char *bastion_advice(
	const struct decide_input *in, const struct step *s, const struct guest *g)
{
	const struct guest *named = guest_on_node(in->snap, s->host, g->vmid);
	const struct snap_host *h = snapshot_host(in->snap, s->host);
	const char *by_hand = "do this by hand in Proxmox, while no change is running";
	const char *memory = strmap_get(&s->params, "memory");

	if (str_eq(s->host, g->node->name) && host_downtime(s) == STAYS_DOWN)
		return "migrate it in Proxmox first, or shut the node down by hand";
	if (str_eq(s->host, g->node->name) && host_downtime(s) && !starts_at_boot(g))
		return "let it start at boot first, by a guest step with `do: set, onboot: 1`";
	if (h && (str_eq(h->transport, "local") || h == g->host) && host_downtime(s) == STAYS_DOWN)
		return by_hand;
	/* If the step's node is not known to have this number, the bastion may just have moved. */
	if (!h || (named && named != g))
		return NULL;
	/* Even a restart fails, since the server delays its own end until the job has ended. */
	if (str_eq(step_guest(s), g->vmid) &&
		(guest_downtime(s, g) || str_eq(strmap_get(&s->params, "onboot"), "0") ||
			(memory && strtol(memory, NULL, 10) < BASTION_MIN_MIB)))
		return by_hand;
	return seems_to_stop(s, g) ? by_hand : NULL;
}

void judge_bastion(struct verdict *v, const struct decide_input *in)
{
	for (size_t k = 0; in->snap && k < in->snap->guest_count; k++) {
		const struct guest *g = &in->snap->guests[k];

		for (size_t i = 0; is_bastion(in, g) && i < act_count(in->p); i++) {
			struct step s;
			const char *advice =
				act_at(in->p, i, &s) ? bastion_advice(in, &s, g) : NULL;
			CLEANUP_FREE char *reason = NULL;

			if (!advice)
				continue;
			reason = xasprintf("%s %s on %s is the bastion, and opsdeck could not "
					   "start it again: %s",
				g->kind, g->vmid, g->node->name, advice);
			apply_builtin_rule(v, ACTION_FORBID, NULL, reason);
		}
	}
}

/* ---- the review ---- */

struct losses {
	struct strs hosts;    /* the hosts that a step takes down */
	struct strs guests;   /* the guests, by the names of their hosts if they have any */
	struct strs for_good; /* the guests that do not come back with their node */
	bool has_bastion;
};

static void losses_finish(struct losses *l)
{
	strs_finish(&l->hosts);
	strs_finish(&l->guests);
	strs_finish(&l->for_good);
}

static void lose_guest(
	struct losses *l, const struct decide_input *in, const struct guest *g, bool with_node)
{
	size_t before = l->guests.n;

	if (g->is_halted)
		return;
	l->has_bastion |= is_bastion(in, g);
	/* A host that merely claims the guest must not displace its name. */
	if (guest_confirmed(g->host))
		strs_add(&l->guests, g->host->name);
	else
		strs_addf(&l->guests, "%s %s (%s)", g->kind, g->vmid, g->name);
	for (size_t i = 0; i < in->snap->host_count; i++) {
		const struct snap_host *h = &in->snap->hosts[i];

		if (!guest_may_be(g, h))
			continue;
		strs_add_once(&l->hosts, h->name);
		if (guest_confirmed(h) != g)
			strs_addf(&l->guests, "probably %s", h->name);
	}
	if (with_node && !starts_at_boot(g))
		strs_add(&l->for_good, l->guests.v[before]);
}

static void find_losses(struct losses *l, const struct decide_input *in, const struct step *s)
{
	const struct guest *g = guest_on_node(in->snap, s->host, step_guest(s));

	if (g && guest_downtime(s, g))
		lose_guest(l, in, g, false);
	else if (host_downtime(s))
		strs_add(&l->hosts, s->host);
	/* The list grows meanwhile, since a guest can be a node itself. A reboot step starts the
	 * guests of its own host again. */
	for (size_t h = 0; h < l->hosts.n; h++)
		for (size_t k = 0; k < in->snap->guest_count; k++)
			if (str_eq(in->snap->guests[k].node->name, l->hosts.v[h]))
				lose_guest(
					l, in, &in->snap->guests[k], h || !step_is(s, TYPE_REBOOT));
}

bool decide_reboots_bastion(const struct decide_input *in)
{
	for (const struct step *s = in->p->steps; s < in->p->steps + in->p->step_count; s++) {
		const struct host *h = step_reboots(s) ? fleet_host(in->fleet, s->host) : NULL;
		CLEANUP(losses_finish) struct losses l = {0};

		if (!h)
			continue;
		find_losses(&l, in, s);
		if (l.has_bastion || h->transport == TRANSPORT_LOCAL)
			return true;
	}
	return false;
}

bool decide_changes_bastion(const struct decide_input *in)
{
	for (size_t i = 0; i < in->p->hosts.n; i++) {
		const struct snap_host *h = snapshot_host(in->snap, in->p->hosts.v[i]);

		if (h && (str_eq(h->transport, "local") || str_eq(h->address, "localhost") ||
				 str_eq(h->address, "127.0.0.1") ||
				 (h->guest && is_bastion(in, h->guest))))
			return true;
	}
	return decide_reboots_bastion(in);
}

void decide_losses(struct strs *down, const struct decide_input *in)
{
	for (const struct step *s = in->p->steps; s < in->p->steps + in->p->step_count; s++) {
		CLEANUP(losses_finish) struct losses l = {0};

		if (s->host)
			find_losses(&l, in, s);
		strs_merge(down, &l.hosts);
	}
}

/* True if the step may stop the daemon of a quorum device, without stopping its host. */
static bool may_stop_qnetd(const struct step *s)
{
	CLEANUP_FREE char *words = s->argv.n ? strs_join(&s->argv, " ") : xstrdup(s->object);

	if (step_is(s, TYPE_PACKAGE))
		return !str_eq(s->verb, "refresh");
	return strstr(words, "qnetd") && !strstr(words, "qnetd-tool") && !step_changes_path(s);
}

void decide_device_losses(struct strs *down, const struct decide_input *in)
{
	CLEANUP(strs_finish) struct strs changed = {0}, stopped_from = {0};

	for (size_t i = 0; in->snap && i < act_count(in->p); i++) {
		CLEANUP(losses_finish) struct losses l = {0};
		struct step s;

		if (!act_at(in->p, i, &s) || !s.host)
			continue;
		find_losses(&l, in, &s);
		if (may_stop_qnetd(&s))
			strs_add_once(&l.hosts, s.host);
		for (size_t k = 0; k < l.hosts.n; k++)
			if (snapshot_host_has_role(in->snap, l.hosts.v[k], CHECK_QUORUM_DEVICE)) {
				strs_merge(down, &l.hosts);
				strs_add_once(&stopped_from, s.host);
			}
		/* Steps of one wave follow each other before the votes are back. */
		if (i < in->p->step_count && !step_guest(&s) &&
			(strs_has(&stopped_from, s.host) || waves_keep_order(in->p)))
			strs_add_once(&changed, s.host);
	}
	if (down->n)
		strs_merge(down, &changed);
}

static void add_line(
	struct review *out, enum finding_state state, const char *text, const struct strs *names)
{
	CLEANUP_FREE char *list = strs_join(names, ", ");

	if (!names->n)
		return;
	review_add_risk(out, state, "%s: %s", text, list);
	review_last(out)->live = true;
}

static bool is_reached_through(const struct fleet *f, const struct host *h, const struct strs *down)
{
	for (int links = 0; h && links < BEHIND_MAX; links++) {
		for (size_t i = 0; i < h->hop_count; i++)
			if (strs_has(down, h->hops[i].name))
				return true;
		if (h->behind && strs_has(down, h->behind))
			return true;
		h = h->behind ? fleet_host(f, h->behind) : NULL;
	}
	return false;
}

const struct finding *decide_resolver_of(const struct snapshot *s, const char *host)
{
	const struct finding *f = NULL;

	for (size_t i = 0; i < s->check_count; i++) {
		const struct finding *one = s->checks[i].roles & CHECK_RESOLVER
						    ? snapshot_finding(s, host, s->checks[i].name)
						    : NULL;

		/* A host's resolvers usually form a chain, which one of them can break. */
		if (one && (!f || one->state == FINDING_CRIT))
			f = one;
	}
	return f;
}

/* Say what depends on the hosts that a step takes down. `off` has those that other steps stop. */
static void add_dependents(struct review *out, const struct decide_input *in, const struct step *s,
	const struct strs *down, const struct strs *off)
{
	CLEANUP(strs_finish) struct strs resolvers = {0}, voters = {0}, cut_off = {0};
	bool has_other_resolver = false;

	for (size_t i = 0; i < in->snap->host_count; i++) {
		const struct snap_host *h = &in->snap->hosts[i];
		const struct finding *resolver = decide_resolver_of(in->snap, h->name);

		if (!strs_has(down, h->name)) {
			has_other_resolver |= resolver && resolver->state != FINDING_CRIT &&
					      !h->error && !strs_has(off, h->name);
			if (is_reached_through(in->fleet, fleet_host(in->fleet, h->name), down))
				strs_add(&cut_off, h->name);
			continue;
		}
		if (resolver)
			strs_add(&resolvers, h->name);
		/* The review has other lines for the vote of the step's own host. */
		if (!str_eq(h->name, s->host) && snapshot_host_has_role(in->snap, h->name,
							 CHECK_VOTER | CHECK_QUORUM_DEVICE))
			strs_add(&voters, h->name);
	}
	if (!has_other_resolver)
		add_line(out, FINDING_CRIT, "the LAST RESOLVER goes down", &resolvers);
	add_line(out, FINDING_CRIT, "a cluster LOSES THE VOTE of", &voters);
	add_line(out, FINDING_WARN, "opsdeck loses its route to", &cut_off);
}

static bool is_namesake(const struct snapshot *snap, const struct guest *g)
{
	const struct guest *real = guest_confirmed(snapshot_host(snap, g->name));

	return real && real != g;
}

/* A change that begins with snapshots looks safe, so name the guests that it leaves without one. */
static void add_unprotected(struct review *out, const struct decide_input *in)
{
	CLEANUP(strs_finish) struct strs saved = {0}, unsaved = {0};

	for (size_t i = 0; in->snap && i < in->p->step_count && step_is_precaution(in->p->steps);
		i++) {
		const struct step *s = &in->p->steps[i];
		const struct guest *g = guest_on_node(in->snap, s->host, step_guest(s));
		const struct snap_host *h = g ? g->host : snapshot_host(in->snap, s->host);

		if (g && guest_confirmed(h) && step_does_to_guest(s, "snapshot"))
			strs_add(&saved, h->name);
		else if (h && (h->guest || h->identity) && !step_is_precaution(s) &&
			 !strs_has(&saved, h->name))
			strs_add_once(&unsaved, h->name);
	}
	add_line(out, FINDING_WARN, "no snapshot is taken first of", &unsaved);
}

void add_downtime_risks(struct review *out, const struct decide_input *in)
{
	CLEANUP(strs_finish) struct strs off = {0};

	add_unprotected(out, in);
	for (size_t i = 0; in->snap && i < act_count(in->p); i++) {
		CLEANUP(losses_finish) struct losses l = {0};
		CLEANUP_FREE char *text = NULL;
		const struct guest *g;
		struct step s;

		if (!act_at(in->p, i, &s) || !s.host)
			continue;
		g = guest_on_node(in->snap, s.host, step_guest(&s));
		if (g && is_namesake(in->snap, g))
			review_add_risk(out, FINDING_WARN,
				"%s %s is called %s, but is NOT THAT HOST", g->kind, g->vmid,
				g->name);
		if (g && step_is_precaution(&s) && !guest_confirmed(g->host))
			review_add_risk(out, FINDING_WARN,
				"the snapshot is of %s %s, which is no confirmed host", g->kind,
				g->vmid);
		find_losses(&l, in, &s);
		text = xasprintf("%sdown on %s",
			l.has_bastion ? "THE BASTION is among what goes " : "going ", s.host);
		add_line(out, l.has_bastion ? FINDING_CRIT : FINDING_WARN, text, &l.guests);
		add_line(out, FINDING_WARN, "not set to start at boot", &l.for_good);
		add_dependents(out, in, &s, &l.hosts, &off);
		if ((g ? guest_downtime(&s, g) : host_downtime(&s)) == STAYS_DOWN)
			strs_merge(&off, &l.hosts);
	}
}
