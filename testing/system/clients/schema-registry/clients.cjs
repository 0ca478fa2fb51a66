// Answers each line of input with one of the JavaScript clients. SchemaClients.java describes the lines.
const { createInterface } = require('node:readline')

/** @type {Record<string, any>} */
const clients = {
  CONFLUENT_JS: require('./confluent.cjs'),
  KAFKAJS: require('./kafkajs.cjs'),
  SLUICE_JS: require('./sluice.cjs'),
}

createInterface({ input: process.stdin }).on('line', async (line) => {
  const request = JSON.parse(line)
  try {
    console.log(JSON.stringify({ result: await clients[request.client][request.action](request) }))
  } catch (error) {
    console.log(JSON.stringify({ error: error.stack, status: error.status, code: error.errorCode }))
  }
})
