-- The database that sites share. A site changes it only through publish(), and so only its own rows.
-- Row security lets a login read the sites that opsdeck.access names for it.
-- A batch is one JSON value, because row security rules out COPY.
-- People and Grafana read the views at the end; the tables may change with any version of opsdeck.

CREATE SCHEMA opsdeck;
SET LOCAL search_path = opsdeck;

CREATE FUNCTION schema_version() RETURNS integer RETURN 1;

CREATE DOMAIN word AS text COLLATE "C" CHECK (VALUE ~ '^([a-z0-9][a-z0-9._-]{0,63})?$');
CREATE DOMAIN lines AS text CHECK (length(VALUE) <= 250000);
CREATE DOMAIN ms AS bigint CHECK (VALUE BETWEEN 0 AND 9e15); -- since 1970, or a duration
CREATE DOMAIN count AS integer CHECK (VALUE >= 0);

-- A version is the time of a publication in microseconds, so it also rises after a restore.
CREATE TABLE site (
	name word PRIMARY KEY,
	login name UNIQUE, -- NULL once the site is removed
	version bigint NOT NULL DEFAULT 0,
	fleet_version bigint NOT NULL DEFAULT 0, -- when checks, hosts and findings were last replaced
	proposals_version bigint NOT NULL DEFAULT 0,
	position text NOT NULL DEFAULT '', -- where the publisher resumes in the site's store
	points_from ms NOT NULL DEFAULT 0, -- where it resumes metrics, in epoch seconds
	swept timestamptz, -- the last sweep, by the database's clock
	heard timestamptz,
	pid integer, -- the backend of the publisher's session
	every_ms ms NOT NULL DEFAULT 60000,
	problem text NOT NULL DEFAULT '' CHECK (length(problem) < 200)
);
CREATE TABLE access (reader name, site word, PRIMARY KEY (reader, site));

-- The columns after `site` and `version` are the fields of src/store/sites/record.c.
CREATE TABLE checks (
	site word, name word, title lines, runbook lines, pane word, view_name word, columns lines,
	PRIMARY KEY (site, name)
);
CREATE TABLE host (
	site word, version bigint, name word, pos count NOT NULL, address lines, transport word,
	tags lines, groups lines, behind word, state word, checked count NOT NULL, since_ms ms NOT NULL,
	at_ms ms NOT NULL, error lines,
	PRIMARY KEY (site, name)
);
CREATE TABLE finding (
	site word, version bigint, host word, check_name word, state word, cond word, summary lines,
	metrics lines, items lines, host_values lines, added count NOT NULL, removed count NOT NULL,
	fingerprint lines, at_ms ms NOT NULL, since_ms ms NOT NULL, every_ms ms NOT NULL,
	differs count NOT NULL, rules_fired count NOT NULL, acknowledged count NOT NULL,
	in_maintenance count NOT NULL,
	PRIMARY KEY (site, host, check_name)
);
-- Proposals with an earlier version are no longer in the site's store, or no longer among its newest.
CREATE TABLE proposal (
	site word, version bigint, n count, created_ms ms, moved_ms ms NOT NULL, state word, title lines,
	proposer lines, hosts lines, commit_id lines, question count NOT NULL, agent lines, findings lines,
	PRIMARY KEY (site, n, created_ms)
);
-- A new store gives out the same ids again, but not at the same time.
CREATE TABLE transition (
	site word, n bigint GENERATED ALWAYS AS IDENTITY, id count NOT NULL, at_ms ms NOT NULL,
	host word, check_name word, was word, became word, summary lines, cause lines,
	PRIMARY KEY (site, n), UNIQUE (site, id, at_ms)
);
CREATE TABLE point (
	site word, host word, check_name word, metric lines, unit lines, hour timestamptz,
	low float8, high float8, last float8,
	PRIMARY KEY (site, host, check_name, metric, hour)
);
CREATE INDEX ON point USING brin (hour);

-- ---- writing ----

-- Begin a publication; the head is described in src/store/sites/export.h.
CREATE FUNCTION take_head(s site, head jsonb) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
	next bigint := greatest(s.version + 1, extract(epoch FROM clock_timestamp()) * 1e6);
	age interval := (head->>'sweep_age_ms')::bigint * interval '1 ms';
BEGIN
	IF head->'gap' = 'true' THEN
		INSERT INTO transition (site, id, at_ms, host, check_name, was, became, summary, cause)
		VALUES (s.name, 0, next / 1000, '', 'history', 'unknown', 'unknown',
			'gap: changes since '
			|| to_char(coalesce(s.swept, s.heard) AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
			|| ' may be missing', 'the store was lost or restored')
		ON CONFLICT DO NOTHING;
	END IF;
	IF head->'fleet' = 'true' THEN
		DELETE FROM checks WHERE site = s.name;
		DELETE FROM host WHERE site = s.name;
		DELETE FROM finding WHERE site = s.name;
	END IF;
	UPDATE site SET version = next,
		fleet_version = CASE WHEN head->'fleet' = 'true' THEN next ELSE fleet_version END,
		proposals_version = CASE WHEN head->'proposals' = 'true' THEN next ELSE proposals_version END,
		swept = CASE WHEN age IS NULL THEN swept ELSE least(now(), greatest(swept, now() - age)) END,
		position = head->>'position', every_ms = (head->>'every_ms')::bigint, problem = head->>'problem'
	WHERE name = s.name;
END $$;

-- Each row gets its site from the login, whatever the record says.
CREATE FUNCTION take_records(s site, kind text, records jsonb) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
	stamp jsonb := jsonb_build_object('site', s.name, 'version', s.version);
BEGIN
	CASE kind
	WHEN 'checks' THEN
		INSERT INTO checks
		SELECT x.* FROM jsonb_array_elements(records) r, jsonb_populate_record(NULL::checks, r || stamp) x;
	WHEN 'host' THEN
		INSERT INTO host
		SELECT x.* FROM jsonb_array_elements(records) r, jsonb_populate_record(NULL::host, r || stamp) x
		ON CONFLICT (site, name) DO UPDATE SET version = s.version, state = excluded.state,
			checked = excluded.checked, since_ms = excluded.since_ms, at_ms = excluded.at_ms,
			error = excluded.error;
	WHEN 'finding' THEN -- an unchanged finding keeps its version, so that no mirror reads it again
		DELETE FROM finding f USING jsonb_array_elements(records) r
		WHERE f.site = s.name AND f.host = r->>'host' AND f.check_name = r->>'check_name'
			AND f IS DISTINCT FROM jsonb_populate_record(f, r);
		INSERT INTO finding
		SELECT x.* FROM jsonb_array_elements(records) r, jsonb_populate_record(NULL::finding, r || stamp) x
		ON CONFLICT DO NOTHING;
	WHEN 'proposal' THEN
		DELETE FROM proposal p USING jsonb_to_recordset(records) r (n bigint, created_ms bigint)
		WHERE p.site = s.name AND p.n = r.n AND p.created_ms = r.created_ms;
		INSERT INTO proposal
		SELECT x.* FROM jsonb_array_elements(records) r, jsonb_populate_record(NULL::proposal, r || stamp) x;
	WHEN 'transition' THEN
		INSERT INTO transition (site, id, at_ms, host, check_name, was, became, summary, cause)
		SELECT s.name, id, at_ms, host, check_name, was, became, summary, cause
		FROM jsonb_populate_recordset(NULL::transition, records) ORDER BY id
		ON CONFLICT DO NOTHING;
	WHEN 'point' THEN
		INSERT INTO point AS p
		SELECT DISTINCT ON (host, check_name, metric, hour)
			s.name, host, check_name, metric, unit, hour, low, high, last
		FROM jsonb_populate_recordset(NULL::opsdeck.point, records)
		ON CONFLICT (site, host, check_name, metric, hour) DO UPDATE
		SET low = least(p.low, excluded.low), high = greatest(p.high, excluded.high), last = excluded.last
		WHERE p IS DISTINCT FROM excluded;
	END CASE;
END $$;

-- `kind` is head, points_from, heartbeat or a record type. A head and its records belong in one
-- transaction.
CREATE FUNCTION publish(kind text, data jsonb) RETURNS void LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, opsdeck, pg_temp SET jit = off AS $$
DECLARE
	s site;
BEGIN
	SELECT * INTO s FROM site WHERE login = session_user FOR UPDATE;
	IF NOT FOUND THEN
		RAISE 'the login % belongs to no site', session_user;
	END IF;
	IF s.pid <> pg_backend_pid() AND s.heard > now() - interval '30 s'
		AND EXISTS (SELECT FROM pg_stat_activity WHERE pid = s.pid AND usename = s.login) THEN
		RAISE 'another bastion publishes as the site %: give each a site of its own', s.name;
	END IF;
	UPDATE site SET heard = now(), pid = pg_backend_pid() WHERE name = s.name;
	CASE kind
	WHEN 'heartbeat' THEN NULL;
	WHEN 'head' THEN PERFORM take_head(s, data);
	WHEN 'points_from' THEN UPDATE site SET points_from = data::bigint WHERE name = s.name;
	ELSE PERFORM take_records(s, kind, data);
	END CASE;
END $$;

-- ---- for `opsdeck site add` and `opsdeck site remove` ----

-- Create a login; true if its password was set. The connection limit protects the other sites.
CREATE FUNCTION add_login(login name, verifier text, renew boolean) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
	IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = login) THEN
		EXECUTE format('CREATE ROLE %I CONNECTION LIMIT 20', login);
	ELSIF NOT renew AND (SELECT rolcanlogin FROM pg_roles WHERE rolname = login) THEN
		RETURN false;
	END IF;
	EXECUTE format('ALTER ROLE %I LOGIN PASSWORD %L', login, verifier);
	RETURN true;
END $$;

-- Disable a site, and end its sessions, which may hold locks. False if there is no such site.
-- Its rows stay in case it is added again. Its role stays because the site can block DROP ROLE.
CREATE FUNCTION remove_site(which text) RETURNS boolean LANGUAGE plpgsql
SET search_path = pg_catalog, opsdeck, pg_temp SET lock_timeout = '10s' AS $$
DECLARE
	who name := (SELECT login FROM site WHERE name = which);
BEGIN
	IF who IS NULL THEN
		RETURN false;
	END IF;
	PERFORM pg_terminate_backend(pid) FROM pg_stat_activity
	WHERE usename = who AND pg_has_role('pg_signal_backend', 'USAGE');
	UPDATE site SET login = NULL WHERE name = which;
	DELETE FROM access WHERE reader = who;
	EXECUTE format('ALTER ROLE %I NOLOGIN', who);
	RETURN true;
END $$;

-- ---- reading ----

-- EXPLAIN must not reveal hidden rows. So the policy is part of every condition on an index, which
-- leaves no rows to count, and the planner has no statistics of their content.
DO $$
DECLARE
	t regclass;
	c name;
BEGIN
	FOREACH t IN ARRAY '{checks, host, finding, proposal, transition, point}'::regclass[] LOOP
		EXECUTE format('ALTER TABLE %s ENABLE ROW LEVEL SECURITY', t);
		EXECUTE format('CREATE POLICY granted ON %s FOR SELECT USING (site = ANY (ARRAY(SELECT site::text FROM access)))', t);
		FOR c IN SELECT attname FROM pg_attribute WHERE attrelid = t AND attnum > 1 AND attname <> 'hour' LOOP
			EXECUTE format('ALTER TABLE %s ALTER %I SET STATISTICS 0', t, c);
		END LOOP;
	END LOOP;
END $$;
ALTER TABLE site ENABLE ROW LEVEL SECURITY;
CREATE POLICY granted ON site FOR SELECT USING (name IN (SELECT site FROM access));
ALTER TABLE access ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON access FOR SELECT USING (reader = current_user);

-- As in the cockpit, a good result that is out of date counts as unknown.
CREATE VIEW public.findings WITH (security_invoker) AS
SELECT f.site::text, f.host::text, f.check_name::text,
	CASE WHEN stale AND f.state = 'ok' THEN 'unknown' ELSE f.state::text END AS state, f.summary::text,
	to_timestamp(f.since_ms / 1000.0) AS since, to_timestamp(nullif(f.at_ms, 0) / 1000.0) AS checked, stale,
	f.acknowledged > 0 AS acknowledged, f.in_maintenance > 0 AS in_maintenance
FROM finding f JOIN site s ON s.name = f.site AND s.login IS NOT NULL
	JOIN host h ON h.site = f.site AND h.name = f.host,
	LATERAL (SELECT s.swept IS NULL OR extract(epoch FROM now() - s.swept) * 1000 > 3 * s.every_ms
		OR extract(epoch FROM now()) * 1000 - f.at_ms > 3 * f.every_ms
		OR h.state = 'unreachable' AND f.state <> 'unreachable' AS stale) age;

CREATE VIEW public.transitions WITH (security_invoker) AS
SELECT to_timestamp(at_ms / 1000.0) AS time, site::text, nullif(host, '') AS host, check_name::text,
	was::text, became::text, summary::text, nullif(cause, '') AS cause
FROM transition;

CREATE VIEW public.metrics WITH (security_invoker) AS
SELECT hour AS time, site::text, host::text, check_name::text, metric::text, unit::text, low, high, last
FROM point;

GRANT USAGE ON SCHEMA opsdeck TO PUBLIC;
GRANT SELECT ON ALL TABLES IN SCHEMA opsdeck TO PUBLIC;
GRANT SELECT ON public.findings, public.transitions, public.metrics TO PUBLIC;
REVOKE EXECUTE ON FUNCTION take_head, take_records, add_login, remove_site FROM PUBLIC;
