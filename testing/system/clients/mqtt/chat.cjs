// SPDX-License-Identifier: Apache-2.0
// MQTT.js in the chat of RealClientsIT: chat.cjs NAME URL LEVEL. Prints each message, and greets when it gets "go".
const mqtt = require('mqtt');

const [name, url, level] = process.argv.slice(2);
const client = mqtt.connect(url, { clientId: name, protocolVersion: Number(level), reconnectPeriod: 0 });
client.on('connect', () => client.subscribe('chat/+', { qos: 2 }));
client.on('message', (topic, payload) => {
  console.log(`${topic} ${payload}`);
  if (String(payload) !== 'go') return;
  for (const qos of [0, 1, 2]) client.publish(`chat/${name}`, `Grüße ${qos}`, { qos });
});
