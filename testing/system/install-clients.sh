#!/usr/bin/env bash
# Installs the clients of the matrix (profile `clients`): Debian packages, npm modules, librdkafka and its Python client from conda-forge, and from Maven Kafka's clients, tools, Streams and Connect, and Debezium.
# Usage: testing/system/install-clients.sh [DIR]     DIR (default testing/system/target/clients) gets what is not a Debian package
# Needs apt (as root), npm, micromamba and Maven. Anything that can't be installed fails the script: the matrix has no optional client.
set -euo pipefail
case " $* " in *" -h "* | *" --help "*) exec sed -n '1d; /SPDX/d; /^#/!q; s/^# \{0,1\}//p' "$0" ;; esac
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
dir=${1:-$here/target/clients}
mkdir -p "$dir"; dir=$(cd "$dir" && pwd)

# Debian 12: kcat 1.7.1, python3-kafka 2.0.2, python3-confluent-kafka 1.7.0, and the codecs that python3-kafka loads when they are there
packages=(kcat python3-kafka python3-confluent-kafka python3-snappy python3-lz4 python3-zstandard)
# the database that Debezium reads; the test starts its own server
packages+=(postgresql)
# MQTT's clients, and the broker that Sluice is compared with; the test starts its own
packages+=(mosquitto-clients python3-paho-mqtt mosquitto)
# moves the clock of a node
packages+=(libfaketime)
command -v npm >/dev/null || packages+=(npm)
installed() { dpkg-query -W -f '${Status}\n' "${packages[@]}" 2>/dev/null | grep -c 'install ok installed' || true; }
if [ "$(installed)" -ne ${#packages[@]} ]; then
  as_root=(); [ "$(id -u)" -eq 0 ] || as_root=(sudo)
  "${as_root[@]}" apt-get update -qq
  had_mosquitto=no; [ ! -x /usr/sbin/mosquitto ] || had_mosquitto=yes
  DEBIAN_FRONTEND=noninteractive "${as_root[@]}" apt-get install -y -qq --no-install-recommends "${packages[@]}"
  # the package starts a service on port 1883, which the guide to MQTT needs
  [ "$had_mosquitto" = yes ] || [ ! -d /run/systemd/system ] || "${as_root[@]}" systemctl disable --now mosquitto
fi

# a folder is complete when its marker is there, so a second call costs nothing
once() { # FOLDER COMMAND..
  local folder=$1; shift
  [ -f "$folder/.complete" ] && return
  rm -rf "$folder"; mkdir -p "$folder"
  "$@"
  touch "$folder/.complete"
}
jars() { # FOLDER PROJECT MAVEN_OPTION
  once "$dir/$1" mvn -q -B -ntp -f "$here/clients/$2/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory="$dir/$1" "$3"
  echo "$1: $(find "$dir/$1" -name '*.jar' | wc -l) jars"
}
compile() { # FOLDER SOURCE..: a program is compiled against the version that it runs with
  javac -J-XX:TieredStopAtLevel=1 -cp "$dir/$1/*" -d "$dir/$1/classes" "${@:2}"
}
echo "clients in $dir:"
for v in 3.9.2 4.3.1 4.4.0; do
  jars "kafka-clients-$v" kafka-java -Dkafka.version="$v"
  compile "kafka-clients-$v" "$here"/clients/kafka-java/*.java
done
for project in kafka-tools kafka-streams kafka-connect; do
  jars "$project-4.3.1" "$project" -Dkafka.version=4.3.1
done
jars kafka-streams-4.4.0 kafka-streams -Dkafka.version=4.4.0
jars connect-plugins/debezium-3.7.1 debezium -Ddebezium.version=3.7.1.Final
compile kafka-streams-4.3.1 "$here/../../examples/streams/WordCount.java"
node_modules() { # NAME
  cp "$here/clients/$1"/{package.json,package-lock.json,.npmrc} "$dir/$1/"
  (cd "$dir/$1" && npm ci --silent)
}
once "$dir/kafkajs" node_modules kafkajs
once "$dir/ws" node_modules ws
once "$dir/mqtt" node_modules mqtt
once "$dir/schema-registry" node_modules schema-registry
conda_forge() { # FOLDER PACKAGE..
  rmdir "$1" # micromamba creates the folder itself
  micromamba create -q -y --no-pyc -p "$1" --override-channels -c conda-forge "${@:2}"
}
# Debian's librdkafka is too old for group.protocol=consumer, so kcat loads this one. The rest is Python's client of the schema registry.
once "$dir/confluent-kafka-2.14" conda_forge "$dir/confluent-kafka-2.14" librdkafka=2.14.1 python-confluent-kafka=2.14.0 python=3.13 \
  fastavro=1.12.1 httpx=0.28.1 authlib=1.6.9 cachetools=7.2.1 jsonschema=4.26.0 orjson=3.12.0 googleapis-common-protos=1.75.5 protobuf=7.34.2

kcat -V | grep Version
/usr/bin/python3 -c 'import kafka, confluent_kafka as c; print("python3-kafka", kafka.__version__); print("python3-confluent-kafka", c.version()[0], "librdkafka", c.libversion()[0])'
node -p '"kafkajs " + require(process.argv[1] + "/kafkajs/node_modules/kafkajs/package.json").version' "$dir"
node -p '"ws " + require(process.argv[1] + "/ws/node_modules/ws/package.json").version' "$dir"
node -p '"mqtt " + require(process.argv[1] + "/mqtt/node_modules/mqtt/package.json").version' "$dir"
dpkg-query -W postgresql mosquitto mosquitto-clients python3-paho-mqtt
