-- SPDX-License-Identifier: Apache-2.0
-- Each function spells out one rule in which our dialect differs from PostgreSQL's on purpose.
SET TIME ZONE 'UTC';

-- Only an error of the data counts as a failure. Any other one is a mistake of the test, and ends the script.
CREATE FUNCTION attempt(query text) RETURNS json LANGUAGE plpgsql AS $$
DECLARE result json;
BEGIN
    EXECUTE 'SELECT json_build_object(''value'', (' || query || '))' INTO result;
    RETURN result::jsonb;
EXCEPTION WHEN data_exception OR raise_exception OR program_limit_exceeded THEN
    RETURN json_build_object('error', SQLERRM);
END $$;

CREATE FUNCTION require(holds boolean, result anyelement) RETURNS anyelement LANGUAGE plpgsql AS $$
BEGIN
    IF NOT holds THEN RAISE 'invalid argument'; END IF;
    RETURN result;
END $$;

-- A decimal is never NaN or infinite, and a double becomes one with all its digits.
CREATE FUNCTION number(x numeric) RETURNS numeric RETURN require(abs(x) < 'Infinity', x);
CREATE FUNCTION exact(x float8) RETURNS numeric RETURN number(x::text::numeric);

-- A double rounds as a decimal does, and not to the even number.
CREATE FUNCTION nearest(x float8) RETURNS bigint
    RETURN CASE WHEN abs(x) < 1e15 THEN round(exact(x))::bigint ELSE round(x)::bigint END;
CREATE FUNCTION places(x float8, n int) RETURNS float8 STRICT RETURN round(x::text::numeric, n)::float8;

-- PostgreSQL checks most functions for overflow, and we check all.
CREATE FUNCTION finite(result float8, x float8) RETURNS float8
    RETURN require(abs(result) < 'Infinity' OR abs(x) >= 'Infinity', result);

-- A negative start counts from the end, and a start before the text stands for its beginning.
CREATE FUNCTION part(s text, start int, n int) RETURNS text STRICT
    RETURN substr(s, greatest(1, CASE WHEN start < 0 THEN length(s) + start + 1 ELSE start END), greatest(0, n));

CREATE FUNCTION padded(side text, s text, n int, fill text) RETURNS text STRICT
    RETURN require(n >= 0 AND fill <> '', CASE side WHEN 'lpad' THEN lpad(s, n, fill) ELSE rpad(s, n, fill) END);

-- PostgreSQL's text cannot hold the character 0, which the test therefore writes as a space.
CREATE FUNCTION character_of(code int) RETURNS text RETURN CASE code WHEN 0 THEN ' ' ELSE chr(code) END;

CREATE FUNCTION contains(a int[], e int) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    RETURN CASE WHEN a IS NOT NULL THEN array_position(a, e) IS NOT NULL END;
END $$;

CREATE FUNCTION is_json(s text) RETURNS boolean STRICT LANGUAGE plpgsql AS $$
BEGIN
    RETURN s::json IS NOT NULL;
EXCEPTION WHEN data_exception THEN
    RETURN false;
END $$;
