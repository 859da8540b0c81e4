#!/bin/bash
# by-hand-4.sh KEY KNOWN_HOSTS ARCHIVE ADDRESS...: by-hand.sh for Kafka 4 with TLS and SASL: a CA, a certificate, controller and broker
# per host, a topic, and one record through the console tools. It checks nothing and is not idempotent. A broker's port opens
# long before it has registered, so the script waits for the log line instead. A broker that starts before the
# controller quorum has formed sometimes never registers.
set -eu
key=$1 known=$2 archive=$3
shift 3
on() { ssh -i "$key" -o "UserKnownHostsFile=$known" -o BatchMode=yes "fams@$1" "$2"; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cluster=$(head -c 16 /dev/urandom | base64 | tr '+/=' 'abc' | cut -c 1-22)
new_key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
# shellcheck disable=SC2086
openssl req -x509 $new_key -keyout "$work/ca.key" -out "$work/ca.crt" -days 30 -subj /CN=ca 2>/dev/null

voters='' controllers='' brokers='' number=0
for address; do
  number=$((number + 1))
  voters="$voters${voters:+,}300$number@$address:9095:directory${number}00000000000A"
  controllers=$controllers${controllers:+,}$address:9095
  brokers=$brokers${brokers:+,}$address:9094
done

common="controller.quorum.bootstrap.servers=$controllers
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:SSL,INTERNAL:SSL
ssl.keystore.type=PEM
ssl.keystore.location=node.pem
ssl.truststore.type=PEM
ssl.truststore.location=ca.crt
ssl.client.auth=required
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:CN=node"

number=0 jobs=''
for address; do
  number=$((number + 1))
  {
    # shellcheck disable=SC2086
    openssl req $new_key -keyout "$work/$number.key" -out "$work/$number.csr" -subj /CN=node 2>/dev/null
    printf 'subjectAltName=IP:%s\n' "$address" >"$work/$number.ext"
    openssl x509 -req -in "$work/$number.csr" -CA "$work/ca.crt" -CAkey "$work/ca.key" -days 30 -extfile "$work/$number.ext" \
      -out "$work/$number.crt" 2>/dev/null
    on "$address" 'mkdir by-hand && cd by-hand && tar -xzf - --strip-components=1' <"$archive"
    cat "$work/$number.key" "$work/$number.crt" | on "$address" 'umask 077; cat >by-hand/node.pem'
    on "$address" 'cat >by-hand/ca.crt' <"$work/ca.crt"
    on "$address" "bash -c '
      cd by-hand
      printf \"%s\n\" \"$common\" >common
      { cat common; printf \"process.roles=controller\nnode.id=300$number\nlisteners=CONTROLLER://$address:9095\nlog.dirs=controller\n\"; } >controller.properties
      { cat common; printf \"process.roles=broker\nnode.id=$number\nlisteners=INTERNAL://$address:9094\ninter.broker.listener.name=INTERNAL\nlog.dirs=broker\n\"; } >server.properties
      bin/kafka-storage.sh format --cluster-id=$cluster -c controller.properties --initial-controllers=$voters >/dev/null
      mkdir broker && printf \"version=1\ncluster.id=$cluster\nnode.id=$number\n\" >broker/meta.properties
      start() { name=\$1; shift; nohup java -Dlog4j2.configurationFile=config/log4j2.properties -cp \"libs/*\" \"\$@\" >\$name.out 2>&1 </dev/null & echo \$! >\$name.pid; }
      started() { until grep -qs \"Kafka Server started\" \$1.out; do [ \$SECONDS -lt 180 ] || { echo \"\$1 did not start\" >&2; exit 1; }; sleep 0.2; done; }
      start controller -Xmx256m -XX:TieredStopAtLevel=1 kafka.Kafka controller.properties
      started controller
      start broker -Xms512m -Xmx512m kafka.Kafka server.properties
      started broker'"
  } &
  jobs="$jobs $!"
done
for job in $jobs; do wait "$job"; done

client='security.protocol=SSL\nssl.keystore.type=PEM\nssl.keystore.location=node.pem\nssl.truststore.type=PEM\nssl.truststore.location=ca.crt\n'
tool="cd by-hand && printf '$client' >client.properties && "
with="--bootstrap-server $brokers --command-config client.properties"
on "$1" "$tool bin/kafka-topics.sh $with --create --topic by-hand --partitions 3 --replication-factor $((number < 3 ? number : 3))" >/dev/null
on "$1" "$tool { echo hello | bin/kafka-console-producer.sh $with --topic by-hand --request-required-acks all; }" >/dev/null 2>&1
on "${2:-$1}" "$tool bin/kafka-console-consumer.sh $with --topic by-hand --from-beginning --max-messages 1" 2>/dev/null | grep -x hello
