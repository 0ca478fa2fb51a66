-- What a database needs before it can hold the values of postgres-values.txt.
CREATE EXTENSION citext;
CREATE EXTENSION cube;
CREATE EXTENSION earthdistance;
CREATE EXTENSION hstore;
CREATE EXTENSION intarray;
CREATE EXTENSION isn;
CREATE EXTENSION lo;
CREATE EXTENSION ltree;
CREATE EXTENSION seg;

CREATE TYPE feeling AS ENUM ('fine', '', 'NULL', 'a,"b" {c}', '悲');
CREATE TYPE pair AS (n integer, label text);
CREATE TYPE textrange AS RANGE (subtype = text);
CREATE DOMAIN positive AS integer CHECK (VALUE > 0);
CREATE DOMAIN digit AS positive CHECK (VALUE < 10);
CREATE DOMAIN price AS numeric(10, 2);
CREATE DOMAIN moment AS timestamp(3);
CREATE DOMAIN prose AS text;
CREATE DOMAIN embedding AS real[];

-- PostgreSQL cannot compress these 32 * n hexadecimal digits, so it stores them outside the row.
CREATE FUNCTION noise(n integer, separator text = '') RETURNS text LANGUAGE sql
    RETURN (SELECT string_agg(md5(i::text), separator) FROM generate_series(1, n) i);
CREATE FUNCTION series(n integer, pattern text) RETURNS text LANGUAGE sql
    RETURN (SELECT string_agg(format(pattern, x, x + 1), ',' ORDER BY x)
            FROM (SELECT i * 1000 + abs(hashint4(i)) % 900 AS x FROM generate_series(1, n) i) numbers);

-- This is the text of an array that has the element in the place of each @.
CREATE FUNCTION shaped(shape text, element anyelement) RETURNS text LANGUAGE sql
    AS $$ SELECT replace(shape, '@', '"' || regexp_replace(format('%s', element), '["\\]', '\\\&', 'g') || '"') $$;
