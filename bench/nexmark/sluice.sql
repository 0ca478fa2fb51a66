-- The queries of bench/nexmark.sh for Sluice. flink.sql has the same for Flink.

CREATE STREAM bids (ts BIGINT, auction BIGINT, bidder BIGINT, price BIGINT, channel STRING, url STRING)
  WITH (kafka_topic = 'bids', value_format = 'JSON', timestamp = 'ts');
CREATE STREAM auctions (ts BIGINT, id BIGINT, seller BIGINT, item STRING, reserve BIGINT, description STRING)
  WITH (kafka_topic = 'auctions', value_format = 'JSON', timestamp = 'ts');
CREATE TABLE persons (id BIGINT PRIMARY KEY, ts BIGINT, name STRING, email STRING, region INT)
  WITH (kafka_topic = 'persons', value_format = 'JSON', timestamp = 'ts');

-- query FILTER
CREATE STREAM ${sink} WITH (kafka_topic = '${sink}') AS
  SELECT ts, auction, bidder, price FROM bids WHERE price > 9000;

-- query WINDOW
CREATE TABLE ${sink} WITH (kafka_topic = '${sink}') AS
  SELECT MAX(ts) AS ts, auction, COUNT(*) AS bids, MAX(price) AS highest
  FROM bids WINDOW TUMBLING (SIZE 10 SECONDS, GRACE PERIOD 4 SECONDS)
  GROUP BY auction EMIT FINAL;

-- query SESSION
CREATE TABLE ${sink} WITH (kafka_topic = '${sink}') AS
  SELECT MAX(ts) AS ts, bidder, COUNT(*) AS bids, MIN(ts) AS began
  FROM bids WINDOW SESSION (10 SECONDS, GRACE PERIOD 4 SECONDS)
  GROUP BY bidder EMIT FINAL;

-- query STREAM_JOIN
CREATE STREAM ${sink} WITH (kafka_topic = '${sink}') AS
  SELECT b.ts AS ts, b.auction AS auction, price, item
  FROM bids b JOIN auctions a WITHIN (10 SECONDS, 0 SECONDS) GRACE PERIOD 4 SECONDS ON b.auction = a.id
  WHERE price >= reserve;

-- query TABLE_JOIN
CREATE STREAM ${sink} WITH (kafka_topic = '${sink}') AS
  SELECT b.ts AS ts, b.bidder AS bidder, price, name
  FROM bids b JOIN persons p ON b.bidder = p.id
  WHERE region < 10;
