-- This script wrote version-2-level-15-sums.zip. server/README.md says how to run it.
CREATE STREAM visits (shop STRING, people INT) WITH (kafka_topic = 'visits', partitions = 1, value_format = 'JSON');
CREATE TABLE accounts (id STRING PRIMARY KEY, bank STRING, balance DOUBLE) WITH (kafka_topic = 'accounts', partitions = 1, format = 'JSON');
INSERT INTO accounts VALUES ('ann', NULL, 1E20), ('ben', NULL, 1E0), ('cat', NULL, 3E0), ('dan', NULL, CAST('NaN' AS DOUBLE));

CREATE STREAM people AS SELECT shop, EXPLODE(GENERATE_SERIES(1, people)) AS person FROM visits;
CREATE TABLE by_shop WITH (key_format = 'JSON') AS
  SELECT shop, COUNT_DISTINCT(person) AS people, SUM(person * 500000) AS total FROM people GROUP BY shop;
CREATE TABLE by_bank AS SELECT bank, SUM(balance) AS total, AVG(balance) AS mean, VAR_SAMP(balance) AS spread FROM accounts GROUP BY bank;
INSERT INTO visits VALUES (NULL, 3000);

-- Wait until by_shop counts 3,000 people, and by_bank has its row. Then stop the node.
