# CONFIG CLUSTER-JSON: assigns a transaction ID on the leader, as Patroni's rewind user.
import json, sys
import yaml  # type: ignore
from patroni.psycopg import connect  # type: ignore

with open(sys.argv[1]) as file:
    account = yaml.safe_load(file)["postgresql"]["authentication"]["rewind"]
account["user"] = account.pop("username")
for member in json.loads(sys.argv[2])["members"]:
    if member["role"] == "leader":
        server = connect(host=member["host"], port=member["port"], dbname="postgres", connect_timeout=5, **account)
        server.cursor().execute("SELECT txid_current()")
