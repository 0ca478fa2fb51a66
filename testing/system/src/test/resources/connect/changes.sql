-- A table that changes at random, and the history of its committed changes.
CREATE ROLE app LOGIN REPLICATION PASSWORD 'password-of-app';
CREATE DATABASE reports OWNER app;
CREATE DATABASE shop OWNER app;
\connect reports
SET ROLE app;
CREATE TABLE stock (id integer PRIMARY KEY, version bigint);
\connect shop
SET ROLE app;
CREATE TABLE stock (id integer PRIMARY KEY, version bigint);
CREATE TABLE history (number bigserial PRIMARY KEY, id integer, version bigint);
CREATE SEQUENCE versions;
INSERT INTO stock VALUES (0, 0);
INSERT INTO history (id, version) VALUES (0, 0);

CREATE PROCEDURE change(seed float, changes integer) LANGUAGE plpgsql AS $$
DECLARE
    chosen integer;
    written bigint;
BEGIN
    PERFORM setseed(seed);
    FOR i IN 1..changes LOOP
        chosen := random() * 20000;
        written := CASE WHEN random() < 0.8 THEN nextval('versions') END;
        IF written IS NULL THEN
            DELETE FROM stock WHERE id = chosen;
        ELSE
            INSERT INTO stock VALUES (chosen, written) ON CONFLICT (id) DO UPDATE SET version = written;
        END IF;
        IF FOUND THEN
            INSERT INTO history (id, version) VALUES (chosen, written);
        END IF;
    END LOOP;
END $$;
