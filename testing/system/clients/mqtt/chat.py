# SPDX-License-Identifier: Apache-2.0
"""Paho in the chat of RealClientsIT: chat.py NAME PORT LEVEL tcp|websockets. Prints each message, and greets when it gets "go"."""
import sys

import paho.mqtt.client as mqtt

name, port, level, transport = sys.argv[1:]


def on_message(client, _, message):
    print(message.topic, message.payload.decode(), flush=True)
    if message.payload == b"go":
        for qos in range(3):
            client.publish("chat/" + name, f"Grüße {qos}", qos)


paho = mqtt.Client(name, protocol=int(level), transport=transport)
paho.on_connect = lambda client, *_: client.subscribe("chat/+", 2)
paho.on_message = on_message
paho.connect("127.0.0.1", int(port))
paho.loop_forever()
