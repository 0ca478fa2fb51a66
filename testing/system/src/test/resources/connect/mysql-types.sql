-- A column of each type that the jdbc sink converts, with ordinary values, extreme ones and NULLs.
CREATE TABLE types (
    id bigint AUTO_INCREMENT PRIMARY KEY,
    `odd "name" ?'; --` varchar(100) DEFAULT 'default', flag boolean, huge bigint unsigned, twice double,
    price decimal(30, 10), day date, clock time, clock6 time(6), at datetime, at6 datetime(6), zoned timestamp(3) NULL,
    year year, bytes varbinary(10), bits bit(10), one bit(1), document json, feeling enum('sad', 'happy'),
    letters set('a', 'b'), large text);
INSERT INTO types VALUES
    (1, 'a\'); DROP TABLE types; --\n\\ä😀', true, 18446744073709551615, 1e-300,
     -12345678901234567890.0123456789, '2024-02-29', '-838:59:59', '00:00:00.000001', '9999-12-31 23:59:59',
     '1970-01-05 00:00:00.000001', '2024-02-29 01:02:03.456', 2024, x'00ff', b'0100000001', b'1', '{"a": [1, "two"]}',
     'happy', 'a,b', repeat('x', 5000));
INSERT INTO types (id, `odd "name" ?'; --`) VALUES (2, NULL), (3, 'to be deleted');
