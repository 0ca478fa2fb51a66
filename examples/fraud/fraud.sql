-- SPDX-License-Identifier: Apache-2.0
CREATE STREAM IF NOT EXISTS logins (account STRING KEY, id BIGINT, address STRING)
  WITH (kafka_topic = 'logins', partitions = 4, value_format = 'JSON');

CREATE STREAM IF NOT EXISTS patterns (address STRING KEY, id BIGINT, reason STRING)
  WITH (kafka_topic = 'patterns', partitions = 2, value_format = 'JSON');

-- Without a grace period, the join would keep each row for a day.
CREATE STREAM IF NOT EXISTS alerts WITH (kafka_topic = 'alerts', partitions = 2) AS
  SELECT p.address AS address, l.id AS login, p.id AS pattern, account, reason
  FROM logins l JOIN patterns p WITHIN 30 SECONDS GRACE PERIOD 10 SECONDS ON l.address = p.address;
