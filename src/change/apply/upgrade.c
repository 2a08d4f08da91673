#include "config.h"

#include "change/apply/upgrade.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "change/apply/upgrade_facts.h"
#include "estate/sudo/wrapper.h"

/* Above 1000, apt also downgrades. */
#define PIN "Package: %s\nPin: version %s\nPin-Priority: 1001\n\n"
#define PIN_OTHERS "Package: *\nPin: release *\nPin-Priority: -1\n"

/* ---- scripts ---- */

/* Append upgrade.sh and a call of one of its functions. */
static void add_script(struct buf *script, const struct step *s, enum package_act act,
	const struct host *sudo, unsigned flags, const char *function, const struct strs *args)
{
	static const char functions[] =
#include "change/apply/upgrade.sh.inc"
		;
	struct strs argv = {0};

	buf_adds(script, functions);
	package_argv(&argv, s->argv.v[0], act);
	buf_adds(script, "privileged() ( set +f; "); /* the gate uses a glob */
	if (sudo)
		sudo_wrapper_command(script, sudo, package_identity(act), &argv, flags);
	else
		shell_quote_argv(script, &argv);
	buf_addf(script, " )\n%s ", function);
	shell_quote_argv(script, args);
	strs_finish(&argv);
}

void upgrade_review_script(struct buf *script, const struct step *s, const struct host *sudo)
{
	add_script(script, s, PACKAGE_USERS, sudo, 0, "review", &s->argv);
}

void upgrade_script(struct buf *script, const struct upgrade *u, const struct host *sudo)
{
	static const char *const functions[] = {[UPGRADE_PROBE] = "report",
		[UPGRADE_SIMULATE] = "simulate",
		[UPGRADE_INSTALL] = "upgrade"};
	struct upgrade_facts f;
	struct strs args = {0};
	struct buf names = {0};

	upgrade_facts_of(&f, &u->targets[u->step]);
	for (size_t i = 0; i < f.move_count; i++)
		buf_addf(&names, "%s ", f.moves[i].name);
	strs_take(&args, buf_take(&names));
	strs_take(&args, strs_join(&f.of[FACT_SERVICE], " "));
	add_script(script, &u->plan->steps[u->step],
		u->phase == UPGRADE_INSTALL ? PACKAGE_INSTALL : PACKAGE_SIMULATE, sudo,
		u->back ? SUDO_FINISH : 0, functions[u->phase], &args);
	strs_finish(&args);
	upgrade_facts_finish(&f);
}

static const char *wanted(const struct upgrade *u, const struct upgrade_move *m)
{
	return u->back ? m->from : m->to;
}

/* A rollback may have to downgrade packages that other steps upgraded on the same host. */
char *upgrade_pins(const struct upgrade *u)
{
	const struct step *steps = u->plan->steps;
	struct buf pins = {0};

	for (size_t i = 0; i < u->plan->step_count; i++) {
		struct upgrade_facts f;

		if (u->back ? !str_eq(steps[i].host, steps[u->step].host) : i != u->step)
			continue;
		upgrade_facts_of(&f, &u->targets[i]);
		for (size_t k = 0; k < f.move_count; k++)
			if (*wanted(u, &f.moves[k]))
				buf_addf(&pins, PIN, f.moves[k].name, wanted(u, &f.moves[k]));
		upgrade_facts_finish(&f);
	}
	buf_adds(&pins, PIN_OTHERS);
	return buf_take(&pins);
}

/* ---- their output ---- */

static int fail_with(const char *line, struct err *e)
{
	return err_set(e, ERR_FAIL, "%.*s%s", (int)strcspn(line, "\n"), line,
		str_starts(line, "sudo: ") ? " (run `opsdeck host enrol`)" : "");
}

/* Finish *f in any case. */
static int read_output(struct upgrade_facts *f, int exit_status, const char *out,
	const char *errtext, struct err *e)
{
	const char *end;

	if (upgrade_facts_read(f, out, e))
		return -1;
	if (exit_status == 0)
		return 0;
	if (exit_status == 127)
		return err_set(
			e, ERR_MISSING, "package steps need apt and dpkg, which the host lacks");
	while ((end = strchr(errtext, '\n')) && end[1])
		errtext = end + 1;
	return *errtext ? fail_with(errtext, e)
			: err_set(e, ERR_FAIL, "exit status %d", exit_status);
}

/* Quote the first line that names a cause, or else the last one. */
static int check_apt(const struct upgrade_facts *f, struct err *e)
{
	const char *line = "no output";

	if (strs_has(&f->of[FACT_EXIT], "0"))
		return 0;
	for (size_t i = 0; i < f->of[FACT_APT].n; i++) {
		line = f->of[FACT_APT].v[i];
		if (str_starts(line, "E: ") || strstr(line, " : Depends: ") ||
			strstr(line, " : Breaks: ") || strstr(line, "returned error exit status"))
			break;
	}
	fail_with(line + strspn(line, " "), e);
	return err_prefix(e, "apt failed");
}

static int check_review(const struct upgrade_facts *f, const struct step *s, struct err *e)
{
	const char *name = s->argv.v[0], *version = upgrade_version_of(f, name);
	const struct upgrade_move *m = upgrade_move_of(f, name);

	/* apt would also finish these, and the review would not show it. */
	if (f->of[FACT_BROKEN].n)
		return err_set(e, ERR_CONFLICT, "dpkg has not finished (%.100s): %s",
			f->of[FACT_BROKEN].v[0],
			f->of[FACT_LOCK].n ? "it is still running; try again later"
					   : "run `dpkg --configure -a` there");
	if (!version)
		return err_set(
			e, ERR_CONFLICT, "it is not installed, and a package step only upgrades");
	if (strs_has(&f->of[FACT_HELD], name))
		return err_set(
			e, ERR_CONFLICT, "it is held: run `apt-mark unhold %s` there first", name);
	if (check_apt(f, e)) {
		char *held = strs_join(&f->of[FACT_HELD], ", ");

		if (*held) /* apt does not say that this is why a dependency stays old */
			err_prefix(e, "with %.200s on hold", held);
		free(held);
		return -1;
	}
	if (!m || !*m->from)
		return err_set(e, ERR_CONFLICT,
			"%.100s is installed, and there is nothing to upgrade: if you expect a "
			"newer "
			"version, run `apt-get update` there",
			version);
	return 0;
}

/* An approval binds what is installed, whether that can be rolled back, and which edited files are
 * at stake. The lock and running services come and go. */
static void hash_bound(char hash[SHA256_HEX], const struct upgrade_facts *f)
{
	struct buf bound = {0};

	for (size_t i = 0; i < f->move_count; i++) {
		const struct upgrade_move *m = &f->moves[i];

		buf_addf(&bound, "%s %s %s %d %s\n", m->name, m->from, m->to,
			upgrade_can_roll_back(f, m), m->origin);
	}
	for (size_t i = 0; i < f->of[FACT_EDITED].n; i++)
		buf_addf(&bound, " %s\n", f->of[FACT_EDITED].v[i]);
	sha256_hex(hash, buf_str(&bound), bound.len);
	buf_finish(&bound);
}

int upgrade_review_parse(struct target *t, const struct step *s, int exit_status, const char *out,
	const char *errtext, struct err *e)
{
	struct upgrade_facts f;
	int rc = read_output(&f, exit_status, out, errtext, e);

	if (rc == 0)
		rc = check_review(&f, s, e);
	if (rc == 0) {
		*t = (struct target){.kind = TARGET_PACKAGE,
			.host = xstrdup(s->host),
			.path = xstrdup(s->argv.v[0]),
			.upgrade = upgrade_facts_text(&f)};
		hash_bound(t->hash, &f);
	}
	upgrade_facts_finish(&f);
	return rc ? err_prefix(e, "package %s", s->argv.v[0]) : 0;
}

/*
 * The pins alone are not enough: apt silently ignores them if sudo turns stdin into a pipe, as it
 * does with log_input. apt may install fewer packages, since an earlier step may have upgraded
 * some.
 */
static int check_moves(const struct upgrade *u, const struct upgrade_facts *now, struct err *e)
{
	char *pins = upgrade_pins(u);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < now->move_count; i++) {
		const struct upgrade_move *m = &now->moves[i];
		char *pin = xasprintf(PIN, m->name, m->to);

		if (!strstr(pins, pin))
			rc = err_set(e, ERR_CONFLICT,
				"apt would install %s %s, which was not approved", m->name, m->to);
		free(pin);
	}
	free(pins);
	return rc;
}

static int check_installed(
	const struct upgrade_facts *now, const char *name, const char *version, struct err *e)
{
	const char *has = upgrade_version_of(now, name);

	if (!has)
		return err_set(e, ERR_FAIL, "%s is not completely installed", name);
	if (!str_eq(has, version))
		return err_set(e, ERR_FAIL, "%s is %.100s instead of %s", name, has, version);
	for (size_t i = 0; i < now->of[FACT_STATE].n; i++) {
		const char *state = now->of[FACT_STATE].v[i];

		if (strstr(state, " half-") || strstr(state, " unpacked "))
			return err_set(e, ERR_FAIL, "dpkg has not finished (%.100s)", state);
	}
	return 0;
}

static int judge(const struct upgrade *u, const struct upgrade_facts *reviewed,
	const struct upgrade_facts *now, struct err *e)
{
	const struct upgrade_move *m = upgrade_move_of(reviewed, u->plan->steps[u->step].argv.v[0]);

	if (!m)
		return err_set(e, ERR_FAIL, "the stored simulation is damaged");
	if (u->phase == UPGRADE_SIMULATE && u->back && !upgrade_can_roll_back(reviewed, m) &&
		!now->move_count)
		return err_set(e, ERR_MISSING, "the archive no longer has %s %s", m->name, m->from);
	if (u->phase != UPGRADE_PROBE && check_apt(now, e))
		return -1;
	return u->phase == UPGRADE_SIMULATE ? check_moves(u, now, e)
					    : check_installed(now, m->name, wanted(u, m), e);
}

int upgrade_judge(const struct upgrade *u, int exit_status, const char *out, const char *errtext,
	struct err *e)
{
	struct upgrade_facts reviewed, now;
	int rc = read_output(&now, exit_status, out, errtext, e);

	upgrade_facts_of(&reviewed, &u->targets[u->step]);
	if (rc == 0)
		rc = judge(u, &reviewed, &now, e);
	upgrade_facts_finish(&reviewed);
	upgrade_facts_finish(&now);
	return rc;
}
