-- SPDX-License-Identifier: Apache-2.0
-- Sums the positions of each region and minute, by the time of the truck. Running this again changes nothing.
SET 'auto.offset.reset' = 'earliest';
SET 'sluice.sql.names' = 'as_written';
-- A query commits as early as it can by default, which sums of a minute do not need.
SET 'commit.interval.ms' = '100';

CREATE SOURCE STREAM IF NOT EXISTS positions (ts BIGINT, region STRING, speed BIGINT, metres BIGINT)
  WITH (kafka_topic = 'positions', value_format = 'JSON', timestamp = 'ts');

-- The key of a window is binary, so the value repeats the region and the minute for the page.
CREATE TABLE IF NOT EXISTS region_minutes WITH (kafka_topic = 'region-minutes', partitions = 1) AS
  SELECT region AS region_key, AS_VALUE(region) AS region, WINDOWSTART AS since,
         COUNT(*) AS positions, SUM(speed) AS speed_sum, SUM(metres) AS metres
  FROM positions
  WINDOW TUMBLING (SIZE 1 MINUTE, RETENTION 1 DAY, GRACE PERIOD 1 HOUR)
  GROUP BY region;
