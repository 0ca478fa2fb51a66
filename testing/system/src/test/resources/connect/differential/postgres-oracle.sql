-- These eight bytes are a number of IEEE 754, with the lowest byte first.
CREATE FUNCTION double_at(bytes bytea, start integer) RETURNS float8 LANGUAGE sql AS $$
    SELECT CASE WHEN bits < 0 THEN -1 ELSE 1 END * CASE exponent
        WHEN 2047 THEN CASE fraction WHEN 0 THEN 'Infinity' ELSE 'NaN' END::float8
        WHEN 0 THEN fraction * '5e-324'::float8
        ELSE (1 + fraction / 2 ^ 52) * 2 ^ (exponent - 1023) END
    FROM (SELECT bit_or(get_byte(bytes, start + i)::bigint << 8 * i) AS bits FROM generate_series(0, 7) i) number,
        LATERAL (SELECT bits >> 52 & 2047 AS exponent, bits & (1::bigint << 52) - 1 AS fraction) parts $$;

CREATE FUNCTION points(shape jsonb, header integer) RETURNS text[] LANGUAGE sql AS $$
    SELECT array_agg(point(double_at(wkb, i), double_at(wkb, i + 8))::text ORDER BY i)
    FROM decode(shape ->> 'wkb', 'base64') wkb, generate_series(header, length(wkb) - 16, 16) i $$;

CREATE FUNCTION from_json(v jsonb, type text) RETURNS text LANGUAGE sql STRICT AS $$
    SELECT CASE type
        WHEN 'hstore' THEN (SELECT coalesce(hstore(array_agg(key), array_agg(value)), '')::text FROM jsonb_each_text(v))
        WHEN 'point' THEN format('(%s,%s)', v ->> 'x', v ->> 'y')
        WHEN 'line' THEN format('{%s,%s,%s}', v ->> 'a', v ->> 'b', v ->> 'c')
        WHEN 'circle' THEN format('<(%s,%s),%s>', v #>> '{center,x}', v #>> '{center,y}', v ->> 'radius')
        WHEN 'lseg' THEN array_to_string(points(v, 9), ',')
        WHEN 'path' THEN format(
            CASE v #>> '{extensions,closed}' WHEN 'true' THEN '(%s)' ELSE '[%s]' END, array_to_string(points(v, 9), ','))
        WHEN 'box' THEN (points(v, 13))[1] || ',' || (points(v, 13))[3]
        WHEN 'polygon' THEN array_to_string(trim_array(points(v, 13), 1), ',')
        ELSE v::text END $$;

-- This is the text of a value as the source's type. A table that the sink has created holds some types in another form.
CREATE FUNCTION canonical(value anyelement, type text) RETURNS text LANGUAGE plpgsql STRICT AS $$
DECLARE
    result text = format('%s', value);
    stored regtype = pg_typeof(value);
BEGIN
    IF stored = type::regtype AND type !~ '^(numeric|decimal)\(' THEN
        RETURN result;
    ELSIF stored = 'bytea'::regtype THEN
        result = convert_from(result::bytea, 'UTF8');
    ELSIF stored = 'bytea[]'::regtype THEN
        result = ARRAY(SELECT convert_from(unnest(result::bytea[]), 'UTF8'));
    ELSIF stored IN ('boolean'::regtype, 'boolean[]'::regtype) THEN
        result = translate(result, 'tf', '10');
    ELSIF stored = 'jsonb'::regtype THEN
        result = from_json(result::jsonb, type);
    ELSIF stored = 'jsonb[]'::regtype THEN
        result = ARRAY(SELECT from_json(unnest(result::jsonb[]), rtrim(type, '[]')));
    END IF;
    EXECUTE format('SELECT format(''%%s'', %L::%s)', result, type) INTO result;
    RETURN result;
EXCEPTION WHEN OTHERS THEN
    RETURN format('%s %s', stored, result);
END $$;
