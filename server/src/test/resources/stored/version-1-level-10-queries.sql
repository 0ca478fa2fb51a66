-- This script wrote both version-1-level-10-*queries.zip. server/README.md says how to run it.
-- The keys ann, bob, eve and north are in partition 0. The keys ben, cat, dan, south and west are in partition 1.

CREATE STREAM orders (id STRING KEY, shop STRING, amount INT) WITH (kafka_topic = 'orders', partitions = 2, value_format = 'JSON');
CREATE STREAM ledger (id STRING KEY, amount INT) WITH (kafka_topic = 'ledger', partitions = 2, value_format = 'JSON');
CREATE STREAM parcels (id STRING KEY, sent INT) WITH (kafka_topic = 'parcels', partitions = 2, value_format = 'JSON');
CREATE STREAM receipts (id STRING KEY, received INT) WITH (kafka_topic = 'receipts', partitions = 2, value_format = 'JSON');
CREATE STREAM clicks (id STRING KEY, n INT) WITH (kafka_topic = 'clicks', partitions = 2, value_format = 'JSON');
CREATE STREAM visits (id STRING KEY, n INT) WITH (kafka_topic = 'visits', partitions = 2, value_format = 'JSON');
CREATE STREAM bids (id STRING KEY, bid INT) WITH (kafka_topic = 'bids', partitions = 2, value_format = 'JSON');
CREATE STREAM asks (id STRING KEY, ask INT) WITH (kafka_topic = 'asks', partitions = 2, value_format = 'JSON');
CREATE TABLE customers (id STRING PRIMARY KEY, city STRING) WITH (kafka_topic = 'customers', partitions = 2, value_format = 'JSON');
CREATE TABLE shops (id STRING PRIMARY KEY, fee INT) WITH (kafka_topic = 'shops', partitions = 2, value_format = 'JSON');
CREATE TABLE accounts (id STRING PRIMARY KEY, bank STRING, balance INT) WITH (kafka_topic = 'accounts', partitions = 2, value_format = 'JSON');
CREATE TABLE banks (id STRING PRIMARY KEY, rate INT) WITH (kafka_topic = 'banks', partitions = 2, value_format = 'JSON');

-- The queries begin after these rows, so a query that reads its stream again from the start gives another result.
INSERT INTO orders (ROWTIME, id, shop, amount) VALUES (500, 'ann', 'south', 1000), (500, 'ben', 'north', 2000);
INSERT INTO clicks (ROWTIME, id, n) VALUES (500, 'ann', 1000), (500, 'ben', 2000);
INSERT INTO visits (ROWTIME, id, n) VALUES (500, 'ann', 1000), (500, 'ben', 2000);
INSERT INTO parcels (ROWTIME, id, sent) VALUES (500, 'eve', 1000), (500, 'cat', 2000);
INSERT INTO bids (ROWTIME, id, bid) VALUES (500, 'ann', 1000), (500, 'ben', 2000);

CREATE STREAM filtered AS SELECT id, amount FROM orders WHERE amount > 1;
CREATE STREAM exploded AS SELECT id, EXPLODE(ARRAY[amount, -amount]) AS amount FROM orders;
CREATE STREAM rekeyed AS SELECT shop, amount FROM orders PARTITION BY shop;
INSERT INTO ledger SELECT id, amount FROM orders;
CREATE TABLE table_filter AS SELECT id, balance FROM accounts WHERE balance < 10;
CREATE TABLE by_key AS SELECT id, SUM(amount) AS total, AVG(amount) AS mean, COLLECT_LIST(amount) AS amounts FROM orders GROUP BY id;
CREATE TABLE by_value AS SELECT shop, SUM(amount) AS total, COUNT_DISTINCT(amount) AS kinds, EARLIEST_BY_OFFSET(amount) AS oldest FROM orders GROUP BY shop;
CREATE TABLE table_groups AS SELECT bank, SUM(balance) AS total, MIN(balance) AS lowest FROM accounts GROUP BY bank;
CREATE TABLE with_having AS SELECT id, SUM(amount) AS total FROM orders GROUP BY id HAVING SUM(amount) IN (1, 22);
CREATE TABLE tumbled AS SELECT shop, SUM(amount) AS total FROM orders WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 1 MINUTE) GROUP BY shop;
CREATE TABLE hopped AS SELECT id, SUM(amount) AS total FROM orders WINDOW HOPPING (SIZE 20 SECONDS, ADVANCE BY 10 SECONDS) GROUP BY id;
CREATE TABLE sessions AS SELECT id, SUM(amount) AS total FROM orders WINDOW SESSION (30 SECONDS) GROUP BY id;
CREATE TABLE finals AS SELECT id, SUM(amount) AS total FROM orders WINDOW TUMBLING (SIZE 10 SECONDS) GROUP BY id EMIT FINAL;
CREATE STREAM over_rows AS SELECT id, SUM(amount) OVER (PARTITION BY id ORDER BY ROWTIME ROWS 2 PRECEDING) AS total FROM orders;
CREATE STREAM over_range AS SELECT id, SUM(amount) OVER (PARTITION BY shop ORDER BY ROWTIME RANGE INTERVAL '1' MINUTE PRECEDING) AS total FROM orders;
CREATE STREAM join_in_place AS SELECT o.id AS id, amount, city FROM orders o JOIN customers c ON o.id = c.id;
CREATE STREAM join_repartitioned AS SELECT shop, amount, fee FROM orders o LEFT JOIN shops s ON shop = s.id;
CREATE STREAM inner_join AS SELECT p.id AS id, sent, received FROM parcels p JOIN receipts r WITHIN 1 MINUTE GRACE PERIOD 10 SECONDS ON p.id = r.id;
CREATE STREAM outer_join AS SELECT ROWKEY AS id, sent, received FROM parcels p FULL JOIN receipts r WITHIN 1 MINUTE GRACE PERIOD 10 SECONDS ON p.id = r.id;
CREATE TABLE table_join AS SELECT a.id AS id, balance, city FROM accounts a JOIN customers c ON a.id = c.id;
CREATE TABLE foreign_join AS SELECT a.id AS id, balance, rate FROM accounts a JOIN banks b ON bank = b.id;
CREATE TABLE join_groups AS SELECT city, SUM(amount) AS total FROM orders o JOIN customers c ON o.id = c.id GROUP BY city;
CREATE TABLE paused_sums AS SELECT id, SUM(n) AS total FROM clicks GROUP BY id;
CREATE TABLE replaced_sums AS SELECT id, SUM(n) AS total FROM visits GROUP BY id;
CREATE STREAM replaced_join AS SELECT b.id AS id, bid, ask FROM bids b JOIN asks a WITHIN 1 MINUTE ON b.id = a.id;

-- A query that reads its tables again ends with the same rows. These streams show whether it has written a row twice.
CREATE STREAM table_filter_changes (id STRING KEY, balance INT) WITH (kafka_topic = 'TABLE_FILTER', value_format = 'JSON');
CREATE STREAM table_groups_changes (id STRING KEY, total INT) WITH (kafka_topic = 'TABLE_GROUPS', value_format = 'JSON');
CREATE STREAM table_join_changes (id STRING KEY, balance INT) WITH (kafka_topic = 'TABLE_JOIN', value_format = 'JSON');
CREATE STREAM foreign_join_changes (id STRING KEY, balance INT) WITH (kafka_topic = 'FOREIGN_JOIN', value_format = 'JSON');

-- Wait until all queries run. Then set retention.ms=-1 on every topic whose name does not begin with two underscores.
INSERT INTO customers (ROWTIME, id, city) VALUES (100, 'ann', 'Bern'), (100, 'ben', 'Oslo'), (100, 'cat', 'Lima');
INSERT INTO shops (ROWTIME, id, fee) VALUES (100, 'north', 5), (100, 'south', 6);
INSERT INTO banks (ROWTIME, id, rate) VALUES (100, 'north', 1), (100, 'south', 2), (100, 'west', 3);

-- Wait until no query has a lag.
INSERT INTO accounts (ROWTIME, id, bank, balance) VALUES
  (1000, 'ann', 'north', 1), (1000, 'ben', 'south', 2), (1000, 'cat', 'west', 7), (1000, 'dan', 'north', 4);
INSERT INTO orders (ROWTIME, id, shop, amount) VALUES (1000, 'ann', 'south', 1), (2000, 'ben', 'north', 2);
INSERT INTO parcels (ROWTIME, id, sent) VALUES (1000, 'ann', 1), (1000, 'cat', 3), (1000, 'eve', 5);
INSERT INTO receipts (ROWTIME, id, received) VALUES (2000, 'ben', 2), (2000, 'bob', 4), (2000, 'eve', 6);
INSERT INTO clicks (ROWTIME, id, n) VALUES (1000, 'ann', 1), (1000, 'ben', 2);
INSERT INTO visits (ROWTIME, id, n) VALUES (1000, 'ann', 1), (1000, 'ben', 2);
INSERT INTO bids (ROWTIME, id, bid) VALUES (1000, 'ann', 1), (1000, 'ben', 2);

-- Wait until no query has a lag.
PAUSE CTAS_PAUSED_SUMS_23;
INSERT INTO clicks (ROWTIME, id, n) VALUES (2000, 'ann', 100), (2000, 'ben', 200);
