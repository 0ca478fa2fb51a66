-- A column of each type that the jdbc sink converts, with ordinary values, extreme ones and NULLs.
CREATE TYPE mood AS ENUM ('sad', 'happy');
CREATE DOMAIN moment AS timestamp(3);
CREATE TABLE types (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    "odd ""name"" ?'; --" text DEFAULT 'default', small smallint, flag boolean, single real, twice double precision,
    price numeric(30, 10), exact numeric, day date, clock time, clock3 time(3), zoned_clock timetz,
    at timestamp, at0 timestamp(0), at3 moment, zoned timestamptz, span interval, bytes bytea, bits bit(10),
    document jsonb, token uuid, feeling mood, address inet, words text[], numbers integer[], days date[], large text);
ALTER TABLE types ALTER large SET STORAGE EXTERNAL;
INSERT INTO types VALUES
    (DEFAULT, E'a''); DROP TABLE types; --\n\\ä😀', -32768, true, 0.1, 1e-300,
     '-12345678901234567890.0123456789', 1.5, '2024-02-29', '23:59:59.999999', '00:00:00.001', '10:00:00.5+00',
     '2024-02-29 01:02:03.456789', '2024-02-29 01:02:03', '2024-02-29 01:02:03.456', '2024-02-29 01:02:03.456789+05:30',
     '25:00:00.000001', '\x00ff', B'0100000001', '{"a": [1, "two"]}', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', 'happy',
     '192.0.2.1', ARRAY['a"b', 'c\d', NULL, 'NULL', '{,}'], '{1,-2}', '{1969-12-31}', repeat('x', 5000)),
    (DEFAULT, '', 0, false, 3e38, -1.7976931348623157e308,
     0, 0.000001, '1500-03-01', '00:00:00.000001', '23:59:59', '00:00:00+00',
     '1970-01-05 00:00:00.000001', '9999-12-31 23:59:59', '1969-12-31 23:59:59.999', '1900-01-01 00:00:00+00',
     '-00:00:01.5', '', B'0000000000', '"text"', NULL, NULL, NULL, '{}', '{}', '{}', '');
INSERT INTO types (flag) VALUES (true);
INSERT INTO types (day, at, at0, zoned) VALUES
    ('infinity', 'infinity', 'infinity', 'infinity'), ('-infinity', '-infinity', '-infinity', '-infinity');
INSERT INTO types ("odd ""name"" ?'; --") VALUES (NULL);
