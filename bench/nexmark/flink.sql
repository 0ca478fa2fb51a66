-- The queries of bench/nexmark.sh for Flink. sluice.sql has the same for Sluice.

-- One thread for each step does the most work for each CPU second, and Sluice has one for each query too.
SET 'parallelism.default' = '1';
SET 'pipeline.object-reuse' = 'true';
SET 'table.local-time-zone' = 'UTC';
SET 'table.optimizer.agg-phase-strategy' = 'TWO_PHASE';
SET 'state.backend.type' = '${backend}';
-- A checkpoint commits the output, which Sluice does once a second for a query with state.
SET 'execution.checkpointing.interval' = '1 s';
SET 'execution.checkpointing.incremental' = 'true';
SET 'execution.checkpointing.dir' = 'file:${folder}/checkpoints';
SET 'io.tmp.dirs' = '${folder}';
-- The default of 64 MiB would be allocated at once, and not be used.
SET 'taskmanager.memory.network.min' = '8 mb';
SET 'taskmanager.memory.network.max' = '8 mb';
SET 'restart-strategy.type' = 'none';
SET 'rest.bind-address' = '127.0.0.1';
SET 'jobmanager.bind-host' = '127.0.0.1';
SET 'taskmanager.bind-host' = '127.0.0.1';

CREATE TABLE events (ts BIGINT, t AS TO_TIMESTAMP_LTZ(ts, 3), WATERMARK FOR t AS t - INTERVAL '4' SECOND) WITH (
  'properties.bootstrap.servers' = '${bootstrap}',
  'properties.group.id' = '${sink}',
  'properties.isolation.level' = 'read_committed',
  'value.format' = 'json');
CREATE TABLE bids (auction BIGINT, bidder BIGINT, price BIGINT, channel STRING, url STRING)
  WITH ('connector' = 'kafka', 'topic' = 'bids', 'scan.startup.mode' = 'earliest-offset') LIKE events;
CREATE TABLE auctions (id BIGINT, seller BIGINT, item STRING, reserve BIGINT, description STRING)
  WITH ('connector' = 'kafka', 'topic' = 'auctions', 'scan.startup.mode' = 'earliest-offset') LIKE events;
CREATE TABLE persons (id BIGINT, name STRING, email STRING, region INT, PRIMARY KEY (id) NOT ENFORCED)
  WITH ('connector' = 'upsert-kafka', 'topic' = 'persons', 'key.format' = 'raw', 'value.fields-include' = 'EXCEPT_KEY')
  LIKE events;

CREATE TABLE results (ts BIGINT) WITH (
  'connector' = 'kafka',
  'topic' = '${sink}',
  'properties.bootstrap.servers' = '${bootstrap}',
  'properties.batch.size' = '32768',
  'properties.linger.ms' = '100',
  'properties.transaction.timeout.ms' = '600000',
  'sink.delivery-guarantee' = 'exactly-once',
  'sink.transactional-id-prefix' = '${sink}',
  'sink.transaction-naming-strategy' = 'POOLING',
  'value.format' = 'json');
CREATE TABLE keyed_results (k BIGINT)
  WITH ('key.format' = 'raw', 'key.fields' = 'k', 'value.fields-include' = 'EXCEPT_KEY') LIKE results;

-- query FILTER
CREATE TABLE sink (auction BIGINT, bidder BIGINT, price BIGINT) LIKE results;
INSERT INTO sink SELECT ts, auction, bidder, price FROM bids WHERE price > 9000;

-- query WINDOW
CREATE TABLE sink (bids BIGINT, highest BIGINT) LIKE keyed_results;
INSERT INTO sink SELECT MAX(ts), auction, COUNT(*), MAX(price)
  FROM TUMBLE(TABLE bids, DESCRIPTOR(t), INTERVAL '10' SECOND)
  GROUP BY auction, window_start, window_end;

-- query SESSION
CREATE TABLE sink (bids BIGINT, began BIGINT) LIKE keyed_results;
INSERT INTO sink SELECT MAX(ts), bidder, COUNT(*), MIN(ts)
  FROM SESSION(TABLE bids PARTITION BY bidder, DESCRIPTOR(t), INTERVAL '10' SECOND)
  GROUP BY bidder, window_start, window_end;

-- query STREAM_JOIN
CREATE TABLE sink (price BIGINT, item STRING) LIKE keyed_results;
INSERT INTO sink SELECT b.ts, b.auction, price, item
  FROM bids b JOIN auctions a ON b.auction = a.id AND b.t BETWEEN a.t AND a.t + INTERVAL '10' SECOND
  WHERE price >= reserve;

-- query TABLE_JOIN
CREATE TABLE sink (price BIGINT, name STRING) LIKE keyed_results;
INSERT INTO sink SELECT b.ts, b.bidder, price, name
  FROM bids b JOIN persons FOR SYSTEM_TIME AS OF b.t AS p ON b.bidder = p.id
  WHERE region < 10;
