"""Writes one record of each kind with Confluent's serializers. Arguments: the broker, the registry's URL, its CA, and user:password."""
import json
import sys
from decimal import Decimal
from importlib import import_module
from pathlib import Path

import grpc_tools.protoc
from confluent_kafka import Producer
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext

BIG = 2**53 + 1
broker, url, ca, login = sys.argv[1:]
registry = SchemaRegistryClient({"url": url, "ssl.ca.location": ca, "basic.auth.user.info": login})
producer = Producer({"bootstrap.servers": broker})
IN_HEADER = {"schema.id.serializer": header_schema_id_serializer}


def send(serializer, value, key=None):
    headers = []
    data = serializer(value, SerializationContext("orders", MessageField.VALUE, headers))
    producer.produce("orders", data, key, headers=headers)


money = {"type": "record", "name": "Money", "namespace": "shop", "fields": [
    {"name": "amount", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
]}
order = {"type": "record", "name": "Order", "namespace": "shop", "fields": [
    {"name": "id", "type": "long"},
    {"name": "note", "type": ["null", "string"], "default": None},
    {"name": "total", "type": "shop.Money"},
    {"name": "tags", "type": {"type": "map", "values": {"type": "array", "items": "int"}}},
]}
registry.register_schema("money", Schema(json.dumps(money), "AVRO"))
avro = Schema(json.dumps(order), "AVRO", [SchemaReference("shop.Money", "money", 1)])
value = {"id": BIG, "note": "gr\u00fcn", "total": {"amount": Decimal("-0.05")}, "tags": {"a": [1, -2]}}
key = AvroSerializer(registry, '"long"')(-BIG, SerializationContext("orders", MessageField.KEY))
send(AvroSerializer(registry, avro), value, key)
send(AvroSerializer(registry, avro, conf=IN_HEADER), value)

Path("money.proto").write_text('syntax = "proto3"; package shop.types; message Money { sint64 cents = 1; }')
Path("order.proto").write_text("""syntax = "proto3"; package shop; import "money.proto"; import "google/protobuf/timestamp.proto";
message Other { bool x = 1; }
message Order {
  message Line { uint64 line_id = 1; shop.types.Money price = 2; State state = 3; google.protobuf.Timestamp at = 4; }
  enum State { NEW = 0; PAID = 1; }
}""")
grpc_tools.protoc.main(["protoc", "-I.", f"-I{Path(grpc_tools.__file__).parent}/_proto", "--python_out=.", "money.proto", "order.proto"])
sys.path.append(".")
Line = import_module("order_pb2").Order.Line
line = Line(line_id=2**64 - 1, price={"cents": -BIG}, state="PAID", at={"seconds": 5})
send(ProtobufSerializer(Line, registry), line)
send(ProtobufSerializer(Line, registry, IN_HEADER), line)

send(JSONSerializer('{"title": "Order", "type": "object"}', registry), {"id": BIG})
producer.produce("orders", b"plain text")
producer.produce("orders", b"\0\0\0\3\xe7unknown")
sys.exit(producer.flush(60))
