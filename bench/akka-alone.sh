#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Makes a distribution in which start.AkkaAlone takes the place of the broker. It has the same launcher, and a class archive of its own.
# Usage: DISTRIBUTION=DIR bench/akka-alone.sh NEW_DIR (an absolute path)
set -euo pipefail
case " $* " in "  " | *" -h "* | *" --help "*) exec sed -n '1d; /SPDX/d; /^#/!q; s/^# \{0,1\}//p' "$0" ;; esac
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
mkdir "$1" "$1/lib" "$1/classes"
cp -r "${DISTRIBUTION:?}/bin" "$1"
cp "$DISTRIBUTION"/lib/{akka,agrona,config,reactive-streams,scala,slf4j,ssl-config,sluice-actors,sluice-cluster}-*.jar "$1/lib"
cd "$1/lib"
javac -proc:none -cp '*' -d ../classes "$here"/src/main/java/io/sluice/bench/start/*.java
# In a manifest, a line that starts with a blank continues the one before.
{ echo 'Class-Path: '; printf '  %s\n' ./*.jar; } >../manifest
jar --create --file sluice.jar --manifest ../manifest --main-class io.sluice.bench.start.AkkaAlone -C ../classes .
../bin/sluice prepare
