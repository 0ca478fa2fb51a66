#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the npm package of sluice.js: http-api/npm/pack.sh [DIR]     DIR (default http-api/target/npm) gets sluice-client-VERSION.tgz
set -euo pipefail
case " $* " in *" -h "* | *" --help "*) exec sed -n '1d; /SPDX/d; /^#/!q; s/^# \{0,1\}//p' "$0" ;; esac
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
out=${1:-$here/../target/npm}
package=$here/../target/npm/package
mkdir -p "$out" "$package"
cp "$here/README.md" "$here/../src/main/resources/io/sluice/http/web/sluice.d.ts" "$package/"
"${JAVA_HOME:+$JAVA_HOME/bin/}java" "$here/../src/build/JoinModules.java" "$here/../src/main/js/index.js" "$package/sluice.js"
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$here/../../pom.xml")
sed "s/@VERSION@/$version/" "$here/package.json" > "$package/package.json"
npm pack --silent --pack-destination "$out" "$package"
