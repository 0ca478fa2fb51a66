-- DocumentValuesIT fills these tables. The view "failures" then has what is neither equal nor announced.
CREATE TABLE originals (id int PRIMARY KEY, name text, type text, value text);
CREATE TABLE copies (sink text, id int, field text);
CREATE TABLE refusals (sink text, id int, reason text);
CREATE TABLE warnings (connector text, line text);

-- ISO 8601 calls the year 1 BC the year 0.
CREATE FUNCTION from_iso(iso text) RETURNS text LANGUAGE sql AS $$
    SELECT CASE WHEN part IS NULL THEN iso
        WHEN part[1]::int > 0 THEN ltrim(iso, '+')
        ELSE lpad((1 - part[1]::int)::text, 4, '0') || part[2] || ' BC' END
    FROM regexp_match(iso, '^([-+]?\d{4,})(-.*)') part $$;

-- Debezium sends infinity as one of these numbers.
CREATE FUNCTION from_epoch(number numeric, unit numeric) RETURNS text LANGUAGE sql AS $$
    SELECT CASE WHEN number = 9223372036825200000 THEN 'infinity' WHEN number = -9223372036832400000 THEN '-infinity'
        ELSE regexp_replace((date 'epoch' + days::int)::text, '( BC)?$',
            ' ' || (number * unit - days * 864e8)::float8 * interval '1 microsecond' || '\1') END
    FROM floor((number * unit)::numeric(60, 20) / 864e8) days $$;

CREATE FUNCTION from_bits(number numeric, width int) RETURNS text LANGUAGE sql AS $$
    SELECT string_agg(mod(div(number, trunc(2::numeric ^ i)), 2)::text, '' ORDER BY i DESC) FROM generate_series(0, width - 1) i $$;

-- This is a field as PostgreSQL's input. Debezium sends the text of a type that it does not know as bytes.
CREATE FUNCTION from_field(field jsonb, type text, unknown boolean) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
    plain text = coalesce(field #>> '{$binary,base64}', field #>> '{$date,$numberLong}', field ->> '$date',
        field ->> '$numberDecimal', field ->> '$numberDouble', field #>> '{}');
    unit numeric = CASE WHEN field ? '$date' OR type ~ '\([03]\)|moment' THEN 1000 WHEN type = 'date' THEN 864e8 ELSE 1 END;
    number boolean = jsonb_typeof(field) = 'number' OR field -> '$date' ? '$numberLong' OR field ? '$numberDecimal';
    bits text;
BEGIN
    IF plain IS NULL THEN
        RETURN NULL;
    ELSIF jsonb_typeof(field) = 'array' THEN
        RETURN ARRAY(SELECT from_field(jsonb_array_elements(field), rtrim(type, '[]'), unknown));
    ELSIF unknown THEN
        RETURN convert_from(decode(plain, 'base64'), 'UTF8');
    ELSIF type = 'bytea' THEN
        RETURN decode(plain, 'base64');
    ELSIF type ~ '^bit' AND jsonb_typeof(field) = 'boolean' THEN
        RETURN plain::boolean::int;
    ELSIF type ~ '^bit' THEN
        bits = ltrim(CASE WHEN number THEN from_bits(plain::numeric, 4 * length(plain)) ELSE (
            SELECT coalesce(string_agg(get_bit(bytes, i)::text, '' ORDER BY i DESC), '')
            FROM decode(plain, 'base64') bytes, generate_series(0, 8 * length(bytes) - 1) i) END, '0');
        RETURN lpad(bits, greatest(length(bits), substring(type, '^bit\((\d+)')::int), '0');
    ELSIF type ~ '^(date$|timestamp|moment)' THEN
        RETURN CASE WHEN number THEN from_epoch(plain::numeric, unit) ELSE from_iso(plain) END;
    ELSIF type ~ '^(time|interval)' AND number THEN
        RETURN (plain::numeric * unit || ' microseconds')::interval;
    ELSIF type ~ '^(hstore|point|line|circle|lseg|path|box|polygon)$' THEN
        RETURN from_json(regexp_replace(plain,
            '\{"\$numberDouble": ("[^"]*")\}|\{"\$binary": \{"base64": ("[^"]*")[^}]*\}\}', '\1\2', 'g')::jsonb, type);
    END IF;
    RETURN plain;
END $$;

CREATE FUNCTION read_back(field text, type text, unknown boolean) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
    result text;
BEGIN
    result = from_field(field::jsonb, type, unknown);
    IF result IS NOT NULL THEN
        EXECUTE format('SELECT concat(%L::%s)', result, type) INTO result;
    END IF;
    RETURN result;
EXCEPTION WHEN OTHERS THEN
    RETURN NULL;
END $$;

CREATE VIEW results AS
SELECT sink, name, type, value, field, reason, CASE
    WHEN value = read_back(field, type, false) OR value = read_back(field, type, true) THEN 'equal'
    WHEN reason IS NOT NULL THEN 'refused' ELSE 'wrong' END AS result
FROM (originals CROSS JOIN (SELECT DISTINCT sink FROM copies) sinks)
    LEFT JOIN copies USING (sink, id) LEFT JOIN refusals USING (sink, id);

CREATE VIEW failures AS SELECT sink, name, left(value, 60) AS value, left(field, 60) AS field, reason FROM results WHERE result = 'wrong';
