// sluice.js as the node serves it. The node encodes and decodes, so this client writes and reads the topic itself.

/** @param {string} url */
async function load(url) {
  const response = await fetch(`${url}/sluice.js`)
  return import(`data:text/javascript,${encodeURIComponent(await response.text())}`)
}

/** @param {Record<string, any>} request */
exports.write = async ({ url, user, password, topic, value }) => {
  const { produce } = await load(url)
  return produce(url, topic, [{ value }], { query: { value: 'schema' }, credentials: { user, password } })
}

/** @param {Record<string, any>} request */
exports.read = async ({ url, user, password, topic }) => {
  const { subscribe } = await load(url)
  for await (const record of subscribe(url, { topic, from: 'earliest', value: 'schema', credentials: { user, password }, retries: 2 })) {
    if (record.valueError) throw new Error(record.valueError)
    return record.value
  }
}
