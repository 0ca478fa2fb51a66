"""Answers each line of input with Confluent's client for Python. SchemaClients.java describes the lines."""
import json
import sys
import traceback
from base64 import b64decode, b64encode
from pathlib import Path

from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, SchemaRegistryError, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

HEADER = "__value_schema_id"

# This is what generated code does.
for file in json_format.Parse((Path(__file__).parent / "schemas/descriptors.json").read_text(), descriptor_pb2.FileDescriptorSet()).file:
    descriptor_pool.Default().AddSerializedFile(file.SerializeToString())


def message_class(request):
    return message_factory.GetMessageClass(descriptor_pool.Default().FindMessageTypeByName(request["message"]))


def write(client, request):
    kind, value, reference = request["type"], request["value"], request["reference"]
    conf = {"auto.register.schemas": request["register"]}
    if request.get("idInHeader"):
        conf["schema.id.serializer"] = header_schema_id_serializer
    if kind == "PROTOBUF":
        value = json_format.ParseDict(value, message_class(request)())
        serializer = ProtobufSerializer(type(value), client, conf)
    else:
        version = client.register_schema_full_response(reference["subject"], Schema(reference["schema"], kind)).version
        schema = Schema(request["schema"], kind, [SchemaReference(reference["name"], reference["subject"], version)])
        serializer = AvroSerializer(client, schema, conf=conf) if kind == "AVRO" else JSONSerializer(schema, client, conf=conf)
    headers = {}
    data = serializer(value, SerializationContext(request["topic"], MessageField.VALUE, headers))
    return {"bytes": b64encode(data).decode(), "header": b64encode(headers[HEADER]).decode() if headers else None}


def read(client, request):
    headers = {HEADER: b64decode(request["header"])} if "header" in request else None
    record = b64decode(request["bytes"]), SerializationContext(request["topic"], MessageField.VALUE, headers)
    if request["type"] == "PROTOBUF":
        return json_format.MessageToDict(ProtobufDeserializer(message_class(request), schema_registry_client=client)(*record))
    deserializer = AvroDeserializer(client) if request["type"] == "AVRO" else JSONDeserializer(None, schema_registry_client=client)
    return deserializer(*record)


def call(client, request):
    return getattr(client, request["method"])(*(Schema(each["schema"]) if isinstance(each, dict) else each for each in request["arguments"]))


def answer(request):
    action = {"write": write, "read": read, "call": call}[request["action"]]
    try:
        with SchemaRegistryClient({"url": request["url"], "basic.auth.user.info": f"{request['user']}:{request['password']}"}) as client:
            return {"result": action(client, request)}
    except SchemaRegistryError as error:
        return {"error": str(error), "status": error.http_status_code, "code": error.error_code}
    except Exception:
        return {"error": traceback.format_exc()}


for line in sys.stdin.buffer:
    print(json.dumps(answer(json.loads(line))), flush=True)
