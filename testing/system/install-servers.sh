#!/usr/bin/env bash
# Installs the servers that the tests of connectors and of S3 start: mysql, mongodb, postgres18 and seaweedfs from conda-forge, opensearch from Maven.
# Usage: testing/system/install-servers.sh NAME...     They go to testing/system/target/clients.
# Needs micromamba and Maven. install-clients.sh installs Debian's PostgreSQL.
# shellcheck disable=SC2317 # servers are installed by name
set -euo pipefail
case " $* " in *" -h "* | *" --help "* | "  ") exec sed -n '1d; /SPDX/d; /^#/!q; s/^# \{0,1\}//p' "$0" ;; esac
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
mkdir -p "$here/target/clients"

conda() { # FOLDER PACKAGE..
  micromamba create -q -y -p "$1" --override-channels -c conda-forge "${@:2}"
}

install_mysql() { # FOLDER
  conda "$1" mysql-server=8.4.2 mysql-client=8.4.2
}

install_mongodb() { # FOLDER
  conda "$1" mongodb=8.3.7
}

install_postgres18() { # FOLDER
  conda "$1" postgresql=18
}

install_seaweedfs() { # FOLDER
  conda "$1" seaweedfs=4.18
}

install_opensearch() { # FOLDER
  mvn -q -B -ntp -f "$here/clients/opensearch/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
    -DincludeScope=runtime -DoutputDirectory="$1"
  javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$1/*" -d "$1/classes" "$here/clients/opensearch/OpenSearchNode.java"
}

for name; do
  if ! declare -F "install_$name" > /dev/null; then
    echo "$0: unknown server $name. The servers are: $(compgen -A function install_ | sed 's/^install_//' | xargs)" >&2
    exit 2
  fi
  # a folder is complete when its marker is there, so a second call costs nothing
  folder=$here/target/clients/$name
  if [ ! -f "$folder/.complete" ]; then
    rm -rf "$folder"
    "install_$name" "$folder"
    touch "$folder/.complete"
  fi
  echo "$name: $folder"
done
