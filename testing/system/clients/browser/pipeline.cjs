// SPDX-License-Identifier: Apache-2.0
// Follows a change from PostgreSQL through Connect and SQL to the page SQL: node pipeline.cjs http://HOST:PORT IMAGES
// BrowserSqlIT creates the database, and PGHOST and PGPORT name it. One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { execFileSync } = require('node:child_process');
const { DESK, outcome, complaints, check, rest, eventually, launch, open, go, shot } = require('./session.cjs');

const SCRIPT = `
CREATE SOURCE CONNECTOR shop WITH (
  'connector.class' = 'io.debezium.connector.postgresql.PostgresConnector',
  'plugin.name' = 'pgoutput', 'topic.prefix' = 'shop',
  'database.hostname' = '127.0.0.1', 'database.port' = :port, 'database.dbname' = 'postgres',
  'database.user' = 'postgres', 'database.password' = :password, 'poll.interval.ms' = 100,
  'transforms' = 'row,id', 'transforms.row.type' = 'io.debezium.transforms.ExtractNewRecordState',
  'transforms.id.type' = 'org.apache.kafka.connect.transforms.ExtractField$Key', 'transforms.id.field' = 'id',
  'key.converter' = 'IntegerConverter', 'value.converter' = 'SchemaConverter', 'value.converter.format' = 'avro',
  'topic.creation.default.partitions' = 1, 'topic.creation.default.replication.factor' = 1);
ASSERT SCHEMA SUBJECT 'shop.public.customers-value' TIMEOUT 90 SECONDS;
ASSERT SCHEMA SUBJECT 'shop.public.invoices-value' TIMEOUT 90 SECONDS;
ASSERT TOPIC 'shop.public.customers' TIMEOUT 90 SECONDS;
ASSERT TOPIC 'shop.public.invoices' TIMEOUT 90 SECONDS;
CREATE TABLE customers (k INT PRIMARY KEY) WITH (kafka_topic = 'shop.public.customers', value_format = 'AVRO');
CREATE TABLE invoices (k INT PRIMARY KEY) WITH (kafka_topic = 'shop.public.invoices', value_format = 'AVRO');
CREATE TABLE totals AS
  SELECT country, SUM(amount) AS total FROM invoices JOIN customers ON customer = customers.k GROUP BY country;`;

async function main() {
  await rest('POST', '/v1/sql', { sql: SCRIPT, parameters: { port: process.env.PGPORT, password: 'change-me' } });
  const browser = await launch();
  try {
    const page = await open(browser, {});
    /** @param {RegExp} total */
    const shows = (total) => eventually(async () => assert.match(await page.locator('.result tbody tr', { hasText: 'Norway' }).innerText(), total));
    await check('the page shows the sum of the rows that PostgreSQL has', async () => {
      await go(page, '#/sql');
      const editor = page.getByRole('textbox', { name: 'SQL' });
      await editor.fill('SELECT * FROM totals EMIT CHANGES;');
      await editor.press('Control+Enter');
      await shows(/Norway\s+12\.75/);
    });
    await check('a changed row changes the total on the open page', async () => {
      execFileSync('psql', ['--username=postgres', '--command=UPDATE invoices SET amount = 100.10 WHERE id = 1']);
      await shows(/Norway\s+102\.35/);
    });
    await check('the map shows the way from the connector through the query to a group', async () => {
      const { queries } = await rest('GET', '/v1/sql/queries');
      const { id, sinkTopic } = queries.find((/** @type {any} */ query) => /^totals$/i.test(query.sink));
      await rest('POST', '/v1/groups/dashboard/offsets', { topic: sinkTopic, to: 'earliest' });
      await page.setViewportSize({ width: 1280, height: 570 });
      await go(page, '#/map');
      for (const hasText of ['From shop to shop.public.invoices', `From shop.public.invoices to ${id}`, `From shop.public.customers to ${id}`, `From ${id} to ${sinkTopic}`, `From ${sinkTopic} to dashboard`]) {
        await page.locator('.label', { hasText }).waitFor();
      }
      await page.locator('.label', { hasText: `From shop.public.invoices to ${id}` }).getByText(/^lag \d/).waitFor();
      await shot(page, 'pipeline');
    });
    await check('the connector is listed, and the form knows its plugin', async () => {
      await page.setViewportSize({ width: 1280, height: 260 });
      await go(page, '#/connectors');
      await page.locator('tbody tr', { hasText: 'running' }).waitFor();
      await shot(page, 'connectors-postgres');
      await page.setViewportSize(DESK);
      await page.keyboard.press('n');
      await page.getByLabel('Plugin').selectOption({ label: 'PostgresConnector' });
      await page.getByLabel('database.hostname', { exact: true }).waitFor();
      await shot(page, 'connector-new-postgres');
    });
    await check('the browser reported no other errors', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
}

main().then(() => process.exit(outcome.failures ? 1 : 0), (error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
