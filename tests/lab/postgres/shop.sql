-- A cluster with much that a dump can get wrong.
SET password_encryption = md5;
CREATE ROLE clerk LOGIN PASSWORD 'old-style';
CREATE ROLE readers;
GRANT readers TO clerk;
GRANT pg_read_all_settings TO clerk;
CREATE DATABASE shop OWNER clerk;
CREATE DATABASE "it's a=b" TEMPLATE template0 ENCODING LATIN1 LOCALE 'C';
CREATE TABLE in_postgres AS SELECT 1 AS one;

\connect -reuse-previous=on 'dbname=\'it\\\'s a=b\''
CREATE TABLE "Old Books" AS SELECT chr(252) AS letter;
ALTER DATABASE "it's a=b" SET default_transaction_read_only = on;

\connect shop
CREATE EXTENSION pg_trgm;
SET ROLE clerk;
CREATE TABLE orders (id serial PRIMARY KEY, mark text);
CREATE TABLE items AS SELECT n, md5(n::text) AS name, n / 7::float AS price, now() AS made, jsonb_build_object('n', n) AS more
	FROM generate_series(1, 5000) n;
CREATE INDEX ON items USING gin (name gin_trgm_ops);
CREATE TABLE parent (a int);
CREATE TABLE child (b text) INHERITS (parent);
ALTER TABLE parent ADD c int DEFAULT 3;
INSERT INTO child (a, b) VALUES (1, E'two\nlines');
CREATE TABLE days (day int) PARTITION BY RANGE (day);
CREATE TABLE early PARTITION OF days FOR VALUES FROM (0) TO (9);
INSERT INTO days VALUES (1);
CREATE MATERIALIZED VIEW total AS SELECT count(*) FROM orders;
SELECT lo_from_bytea(4711, 'a large object');
