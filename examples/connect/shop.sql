-- A table, and a role with which Debezium can read its changes. Run this file with psql as a superuser.
CREATE ROLE debezium LOGIN REPLICATION PASSWORD 'change-me';
CREATE DATABASE shop;
\connect shop
CREATE TABLE stock (item text PRIMARY KEY, quantity integer NOT NULL);
INSERT INTO stock VALUES ('apples', 10), ('pears', 20);
GRANT SELECT ON stock TO debezium;
-- With this, the role need not own the table. A connector NAME uses the publication sluice_NAME.
CREATE PUBLICATION sluice_shop FOR TABLE stock;
