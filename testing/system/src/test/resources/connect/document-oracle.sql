-- DocumentValuesIT fills these tables. The view "results" then compares each value with its copies.
CREATE TABLE originals (id int PRIMARY KEY, name text, type text, value text);
CREATE TABLE sinks (sink text);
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
    SELECT CASE WHEN number IN (2146033979, 9223372036825200000, 9223372036854775807) THEN 'infinity'
        WHEN number IN (-2147472691, -9223372036832400000, -9223372036854775808) THEN '-infinity'
        ELSE regexp_replace((date 'epoch' + days::int)::text, '( BC)?$',
            ' ' || (number * unit - days * 864e8)::float8 * interval '1 microsecond' || '\1') END
    FROM floor((number * unit)::numeric(60, 20) / 864e8) days $$;

CREATE FUNCTION from_bits(number numeric, width int) RETURNS text LANGUAGE sql AS $$
    SELECT string_agg(mod(div(number, trunc(2::numeric ^ i)), 2)::text, '' ORDER BY i DESC)
    FROM generate_series(0, width - 1) i $$;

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
    ELSIF type = 'numeric' THEN
        RETURN replace(replace(plain, 'POSITIVE_', ''), 'NEGATIVE_', '-');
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

-- A warning with the phrase excuses only these values of its columns, and only if they become such a field.
CREATE TABLE losses (phrase, of_value, to_field) AS VALUES
    ('may not arrive', '', '^(null|\[])$'),
    ('dimensions', '^\{\{', '^(null|\[null,null])$'),
    ('NaN', 'NaN|Infinity', '^null$'),
    ('an array with a NULL', '\{NULL', '^null$'),
    ('trailing zeros', '1\.500', '1\.5\M'),
    ('leading zeros', '^0', ''),
    ('in UTC', '[-+]\d\d:\d\d', 'Z"'),
    ('months and days', 'year|mon|day|\d{10}:', '\d'),
    ('repeats the first', '^\(\(0,0\)\)$', 'wkb'),
    ('the year 294247', '294276-', '922337\d{13}'),
    ('loses microseconds', '\.\d{6}', '\$date');

-- A sink may refuse only what its target cannot hold. The pattern matches the column, a space and the value.
CREATE TABLE limits (of_sink, phrase, of_value) AS VALUES
    ('', 'several dimensions', '^\S+ \{\{'),
    ('avro', 'the year 294246', '294276-'),
    ('mongo-avro', '34 digits', '\d{35}'),
    ('(index|stream)-avro', 'out of range|Number value length', '\d{35}'),
    ('index|stream', 'only finite values', 'NaN|Infinity|e\+308'),
    ('index|stream', 'failed to parse date', 'infinity'),
    ('stream', 'REPLICA IDENTITY FULL', '^kept');

CREATE FUNCTION is_announced(sink text, name text, phrase text) RETURNS boolean LANGUAGE sql AS $$
    SELECT EXISTS (SELECT FROM warnings WHERE strpos(line, phrase) > 0 AND CASE connector
        WHEN sink THEN strpos(line, ' ' || split_part(name, '.', 2) || ' ') > 0
        WHEN split_part(sink, '-', 2) THEN strpos(line, name || ',') + strpos(line, name || ':') > 0 END) $$;

CREATE MATERIALIZED VIEW results AS
WITH readings AS MATERIALIZED (
    SELECT id, field, regexp_replace(value, '^\[0:1]=', '') IN (
        SELECT read_back(field, type, unknown) FROM unnest('{f,t}'::boolean[]) unknown) AS same_elements
    FROM (SELECT DISTINCT id, field FROM copies) fields JOIN originals USING (id))
SELECT sink, name, left(value, 60) AS value, left(field, 60) AS field, reason, CASE
    WHEN same_elements AND value !~ '^\[0:1]=' THEN 'equal'
    WHEN same_elements AND is_announced(sink, name, 'begins at 1') THEN 'announced'
    WHEN EXISTS (SELECT FROM limits WHERE sink ~ of_sink AND reason ~ phrase AND name || ' ' || value ~ of_value)
        THEN 'refused'
    WHEN EXISTS (SELECT FROM losses WHERE value ~ of_value AND field ~ to_field AND is_announced(sink, name, phrase))
        THEN 'announced'
    ELSE 'wrong' END AS result
FROM (originals CROSS JOIN sinks) LEFT JOIN copies USING (sink, id) LEFT JOIN refusals USING (sink, id)
    LEFT JOIN readings USING (id, field)
WITH NO DATA;
