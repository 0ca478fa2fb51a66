// Creates a topic, produces and consumes with kafkajs, once for each line of input. SecureClientsIT.java describes the lines.
const { readFileSync } = require('node:fs')
const { Kafka, logLevel } = require('kafkajs')

/** @param {string | undefined} file */
const read = (file) => file && readFileSync(file, 'utf8')

/**
 * @param {string} line
 * @returns {Promise<string>} the value that was consumed
 */
async function roundTrip(line) {
  const { topic, bootstrap, ca, certificate, key, mechanism, user, password, token } = JSON.parse(line)
  const kafka = new Kafka({
    brokers: [bootstrap],
    logLevel: logLevel.NOTHING,
    connectionTimeout: 60000,
    authenticationTimeout: 60000,
    retry: { initialRetryTime: 100, retries: 10 },
    ssl: ca && { ca: read(ca), cert: read(certificate), key: read(key) },
    sasl: mechanism && { mechanism, username: user, password, oauthBearerProvider: async () => ({ value: token }) },
  })
  const admin = kafka.admin()
  const producer = kafka.producer()
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 })
  await Promise.all([admin, producer, consumer].map((client) => client.connect()))
  await admin.createTopics({ topics: [{ topic, numPartitions: 1 }], timeout: 30000 })
  await producer.send({ topic, messages: [{ value: topic }] })
  await consumer.subscribe({ topic, fromBeginning: true })
  const value = await new Promise((resolve, reject) => {
    /** @param {import('kafkajs').EachMessagePayload} payload */
    const eachMessage = async ({ message }) => resolve(String(message.value))
    consumer.run({ eachMessage }).catch(reject)
  })
  await Promise.all([admin, producer, consumer].map((client) => client.disconnect()))
  return value
}

Promise.all(readFileSync(0, 'utf8').trim().split('\n').map(roundTrip)).then((values) => console.log(values.join('\n')))
