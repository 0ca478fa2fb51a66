-- SPDX-License-Identifier: Apache-2.0
-- The latest position of each truck. The free space lets PostgreSQL update a row within its page.
CREATE TABLE IF NOT EXISTS trucks (
  truck integer PRIMARY KEY,
  seq bigint NOT NULL,
  ts bigint NOT NULL,
  region text NOT NULL,
  x integer NOT NULL,
  y integer NOT NULL,
  speed integer NOT NULL,
  metres integer NOT NULL
) WITH (fillfactor = 50);
