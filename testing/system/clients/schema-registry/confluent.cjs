// Confluent's client. Its index would also load the cloud SDKs, which are not installed.
const { readFileSync } = require('node:fs')
const { createFileRegistry, fromJson, fromJsonString, toJson } = require('@bufbuild/protobuf')
const { FileDescriptorSetSchema, file_google_protobuf_timestamp } = require('@bufbuild/protobuf/wkt')
const { SchemaRegistryClient } = require('@confluentinc/schemaregistry/dist/schemaregistry-client')
const { AvroDeserializer, AvroSerializer } = require('@confluentinc/schemaregistry/dist/serde/avro')
const { JsonDeserializer, JsonSerializer } = require('@confluentinc/schemaregistry/dist/serde/json')
const { ProtobufDeserializer, ProtobufSerializer } = require('@confluentinc/schemaregistry/dist/serde/protobuf')
const { HeaderSchemaIdSerializer, SerdeType, VALUE_SCHEMA_ID_HEADER } = require('@confluentinc/schemaregistry/dist/serde/serde')

// This is what generated code contains.
const descriptors = fromJsonString(FileDescriptorSetSchema, readFileSync(`${__dirname}/schemas/descriptors.json`, 'utf8'))
descriptors.file.unshift(file_google_protobuf_timestamp.proto)
const registry = createFileRegistry(descriptors)

/** @param {Record<string, any>} request */
const connect = ({ url, user, password }) =>
  new SchemaRegistryClient({ baseURLs: [url], basicAuthCredentials: { credentialsSource: 'USER_INFO', userInfo: `${user}:${password}` } })

/** @param {Record<string, any>} request */
exports.write = async (request) => {
  const { topic, type, schema, reference, message, value } = request
  const client = connect(request)
  const schemaIdSerializer = request.idInHeader ? HeaderSchemaIdSerializer : undefined
  const headers = {}
  let bytes
  if (type === 'PROTOBUF') {
    const serializer = new ProtobufSerializer(client, SerdeType.VALUE, { registry, schemaIdSerializer, autoRegisterSchemas: request.register })
    bytes = await serializer.serialize(topic, fromJson(registry.getMessage(message), value), headers)
  } else {
    const { name, subject } = reference
    const { version } = await client.registerFullResponse(subject, { schemaType: type, schema: reference.schema })
    await client.register(`${topic}-value`, { schemaType: type, schema, references: [{ name, subject, version }] })
    const Serializer = type === 'AVRO' ? AvroSerializer : JsonSerializer
    const serializer = new Serializer(client, SerdeType.VALUE, { schemaIdSerializer, useLatestVersion: true, validate: true })
    bytes = await serializer.serialize(topic, value, headers)
  }
  return { bytes: bytes.toString('base64'), header: headers[VALUE_SCHEMA_ID_HEADER]?.toString('base64') }
}

/** @param {Record<string, any>} request */
exports.read = async (request) => {
  const { topic, type, bytes, header } = request
  const Deserializer = { AVRO: AvroDeserializer, JSON: JsonDeserializer, PROTOBUF: ProtobufDeserializer }[type]
  const deserializer = new Deserializer(connect(request), SerdeType.VALUE, { validate: true })
  const headers = header && { [VALUE_SCHEMA_ID_HEADER]: Buffer.from(header, 'base64') }
  const value = await deserializer.deserialize(topic, Buffer.from(bytes, 'base64'), headers)
  return type === 'PROTOBUF' ? toJson(registry.getMessage(value.$typeName), value, { useProtoFieldName: true }) : value
}

/** @param {Record<string, any>} request */
exports.call = (request) => connect(request)[request.method](...request.arguments)
