#include "config.h"

#include "cli/site/database.h"

#include <string.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/load.h"

#define SCHEMA_VERSION "1" /* must match schema.sql; raise both when the schema changes */
#define NAME_MAX_LEN 32
#define PASSWORD_BYTES 16

static const char schema[] =
#include "cli/site/schema.sql.inc"
	;

/* Check the version of the database's schema. ERR_MISSING if there is no schema. */
static int check_schema(struct pg *pg, struct err *e)
{
	CLEANUP_FREE char *found = NULL, *version = NULL;

	if (pg_value(&found, pg, "SELECT to_regnamespace('opsdeck')", PG_NONE, e))
		return -1;
	if (str_empty(found))
		return err_set(e, ERR_MISSING,
			"this database has no sites: check dbname, or run `opsdeck site add`");
	if (pg_value(&version, pg, "SELECT opsdeck.schema_version()", PG_NONE, e))
		return -1;
	if (!str_eq(version, SCHEMA_VERSION))
		return err_set(e, ERR_CONFLICT,
			"another version of opsdeck has set up this database (schema %.9s, "
			"not " SCHEMA_VERSION "): run the same version at all sites",
			version ? version : "");
	return 0;
}

int database_connect(struct pg **out, char **name, const struct pg_login *login, struct err *e)
{
	/* Make PostgreSQL end dead sessions soon, or their locks would block a reconnection. */
	static const char settings[] =
		"SET tcp_keepalives_idle=10; SET tcp_keepalives_interval=5;"
		" SET tcp_keepalives_count=3; SET tcp_user_timeout='30s'; SET lock_timeout='10s';"
		" SET idle_in_transaction_session_timeout='60s'; SET jit=off";
	CLEANUP(pg_closep) struct pg *pg = NULL;

	*out = NULL;
	if (pg_connect(&pg, login, e) || pg_run(pg, settings, PG_NONE, e) || check_schema(pg, e) ||
		pg_value(name, pg, "SELECT name FROM opsdeck.site WHERE login=session_user",
			PG_NONE, e))
		return -1;
	if (!*name)
		return err_set(e, ERR_REFUSED,
			"this database login belongs to no site: use one that `opsdeck site add` "
			"has made");
	*out = TAKE(pg);
	return 0;
}

int database_check_unused(struct pg *pg, struct err *e)
{
	return pg_run(
		pg, "BEGIN; SELECT opsdeck.publish('heartbeat', 'null'); ROLLBACK", PG_NONE, e);
}

/* ---- adding sites ---- */

/* Connect to the database, creating it if needed. If creation fails, report the connect error. */
static int connect_or_create(struct pg **out, const char *conninfo, struct err *e)
{
	const struct pg_login login = {.conninfo = conninfo};
	CLEANUP(strmap_finish) struct strmap settings = {0};
	CLEANUP(pg_closep) struct pg *other = NULL;
	CLEANUP_FREE char *sql = NULL;
	struct err why;

	if (pg_parse(&settings, conninfo, e))
		return err_prefix(e, "--database");
	if (!pg_connect(out, &login, e))
		return 0;
	if (!strmap_get(&settings, "dbname") ||
		pg_connect(&other, &(struct pg_login){.conninfo = conninfo, .dbname = "postgres"},
			&why) ||
		pg_value(&sql, other,
			"SELECT format('CREATE DATABASE %I ENCODING UTF8 TEMPLATE template0', "
			"$1::text)"
			" WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname=$1)",
			PG_ARGS(strmap_get(&settings, "dbname")), &why) ||
		!sql)
		return -1;
	return pg_run(other, sql, PG_NONE, e) ? -1 : pg_connect(out, &login, e);
}

static int make_schema(struct pg *pg, struct err *e)
{
	CLEANUP_FREE char *fits = NULL;

	if (!check_schema(pg, e))
		return 0;
	if (e->code != ERR_MISSING ||
		pg_value(&fits, pg,
			"SELECT current_setting('server_version_num')::int >= 150000"
			" AND getdatabaseencoding() = 'UTF8'",
			PG_NONE, e))
		return -1;
	if (!str_eq(fits, "t"))
		return err_set(
			e, ERR_INPUT, "sites need PostgreSQL 15 or later, and a database in UTF8");
	return pg_run(pg, schema, PG_NONE, e);
}

static int add_login(struct pg *pg, const struct database_add *add, const char *login,
	struct strmap *passwords, struct err *e)
{
	char password[2 * PASSWORD_BYTES + 1];
	CLEANUP_FREE char *verifier = NULL, *is_new = NULL;

	random_hex(password, PASSWORD_BYTES);
	verifier = pg_verifier(pg, password);
	if (!verifier)
		return err_set(e, ERR_FAIL, "libpq cannot encrypt a password");
	if (pg_value(&is_new, pg, "SELECT opsdeck.add_login($1, $2, $3)",
		    PG_ARGS(login, verifier, add->new_passwords ? "true" : "false"), e))
		return -1;
	if (str_eq(is_new, "t"))
		strmap_set(passwords, login, password);
	for (size_t i = 0; i < add->sites->n; i++)
		if (pg_run(pg, "INSERT INTO opsdeck.access VALUES ($1, $2) ON CONFLICT DO NOTHING",
			    PG_ARGS(login, add->sites->v[i]), e))
			return -1;
	return 0;
}

static int check_name(const char *name, struct err *e)
{
	if (name_is_valid(name) && strlen(name) <= NAME_MAX_LEN)
		return 0;
	return err_set(e, ERR_INPUT,
		"the name \"%.80s\" is not " NAME_WANT ", of at most %d characters", name,
		NAME_MAX_LEN);
}

int database_add(
	const struct database_add *add, char **settings, struct strmap *passwords, struct err *e)
{
	CLEANUP(pg_closep) struct pg *pg = NULL;

	for (size_t i = 0; i < add->sites->n; i++)
		if (check_name(add->sites->v[i], e))
			return -1;
	if ((add->reader && check_name(add->reader, e)) ||
		connect_or_create(&pg, add->conninfo, e) || pg_run(pg, "BEGIN", PG_NONE, e) ||
		make_schema(pg, e))
		return -1;
	for (size_t i = 0; i < add->sites->n; i++) {
		CLEANUP_FREE char *login = xasprintf(SITE_LOGIN_PREFIX "%s", add->sites->v[i]);

		if (pg_run(pg,
			    "INSERT INTO opsdeck.site VALUES ($1, $2) ON CONFLICT (name) DO UPDATE "
			    "SET login=$2",
			    PG_ARGS(add->sites->v[i], login), e) ||
			add_login(pg, add, login, passwords, e))
			return -1;
	}
	if ((add->reader && add_login(pg, add, add->reader, passwords, e)) ||
		pg_value(settings, pg,
			"SELECT concat('port=' || nullif(current_setting('port'), '5432') || ' ',"
			" 'dbname=', current_database())",
			PG_NONE, e))
		return -1;
	return pg_run(pg, "COMMIT", PG_NONE, e);
}

int database_remove(const char *conninfo, const char *site, struct err *e)
{
	CLEANUP(pg_closep) struct pg *pg = NULL;
	CLEANUP_FREE char *removed = NULL;

	if (pg_connect(&pg, &(struct pg_login){.conninfo = conninfo}, e) || check_schema(pg, e))
		return -1;
	if (pg_value(&removed, pg, "SELECT opsdeck.remove_site($1)", PG_ARGS(site), e))
		return err_prefix(e, "the site was not removed; try again as a superuser, who can "
				     "end its sessions");
	if (!str_eq(removed, "t"))
		return err_set(e, ERR_MISSING, "the database has no site %s", site);
	return 0;
}
