// Transactions with kafkajs, one step for each line of input. TransactionalClient.java describes the steps.
const { createInterface } = require('node:readline')
const { Kafka, logLevel } = require('kafkajs')

const kafka = new Kafka({ brokers: [process.argv[2]], logLevel: logLevel.NOTHING, retry: { initialRetryTime: 100, retries: 10 } })
/** @type {Record<string, import('kafkajs').Producer>} */
const producers = {}
/** @type {Record<string, import('kafkajs').Transaction>} */
const transactions = {}
/** @type {import('kafkajs').Consumer | undefined} */
let consumer
let consumerGroupId = ''

/** @type {Record<string, (...words: string[]) => Promise<string | void>>} */
const steps = {
  async init(name, transactionalId) {
    producers[name] = kafka.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 })
    await producers[name].connect()
  },
  async begin(name) {
    transactions[name] = await producers[name].transaction()
  },
  async send(name, topic, partition, value) {
    await transactions[name].send({ topic, messages: [{ partition: Number(partition), value }] })
  },
  async offset(name, topic, offset) {
    await transactions[name].sendOffsets({ consumerGroupId, topics: [{ topic, partitions: [{ partition: 0, offset }] }] })
  },
  commit: (name) => transactions[name].commit(),
  abort: (name) => transactions[name].abort(),
  async read(topic, groupId, count) {
    await consumer?.disconnect()
    const member = kafka.consumer({ groupId, readUncommitted: false, maxWaitTimeInMs: 100 })
    consumer = member
    consumerGroupId = groupId
    await member.connect()
    await member.subscribe({ topics: [topic], fromBeginning: true })
    /** @type {string[]} */
    const values = []
    return new Promise((resolve, reject) => {
      /** @param {import('kafkajs').EachMessagePayload} payload */
      const eachMessage = async ({ message }) => {
        values.push(String(message.value))
        if (values.length === Number(count)) resolve(values.join(' '))
      }
      member.run({ autoCommit: false, eachMessage }).catch(reject)
    })
  },
}

async function main() {
  for await (const line of createInterface({ input: process.stdin })) {
    const [step, ...words] = line.split(' ')
    console.log(await steps[step](...words).then((result) => `ok ${result ?? ''}`, (error) => `error ${error}`))
  }
  process.exit(0)
}

main()
