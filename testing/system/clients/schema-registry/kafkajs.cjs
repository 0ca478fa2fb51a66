// The registry client of KafkaJS.
const { SchemaRegistry } = require('@kafkajs/confluent-schema-registry')

/** @param {Record<string, any>} request */
const connect = ({ url, user, password }) => new SchemaRegistry({ host: url, auth: { username: user, password } })

/** @param {Record<string, any>} request */
exports.write = async (request) => {
  const { topic, type, schema, reference, value } = request
  const { name, subject } = reference
  const client = connect(request)
  const { version } = await client.register({ type, schema: reference.schema }, { subject })
  const { id } = await client.register({ type, schema, references: [{ name, subject, version }] }, { subject: `${topic}-value` })
  return { bytes: (await client.encode(id, value)).toString('base64') }
}

/** @param {Record<string, any>} request */
exports.read = (request) => connect(request).decode(Buffer.from(request.bytes, 'base64'))
