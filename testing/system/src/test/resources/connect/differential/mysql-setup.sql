-- What a session needs before it can write the values of mysql-values.txt. This mode allows dates with zeros.
SET SESSION sql_mode = 'STRICT_ALL_TABLES', time_zone = '+00:00', group_concat_max_len = 1000000;
SET @noise = (WITH RECURSIVE numbers (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM numbers WHERE i < 600)
              SELECT group_concat(sha2(i, 512) SEPARATOR '') FROM numbers);
