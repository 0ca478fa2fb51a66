#!/usr/bin/env bash
# Starts Sluice's distribution with its defaults and the given settings. Prints its pid (the launcher becomes the broker).
# Usage: DISTRIBUTION=DIR [HTTP_PORT=N] bench/start-sluice.sh PORT DATADIR [KEY=VALUE..]
set -euo pipefail
case " $* " in *" -h "* | *" --help "*) exec sed -n '1d; /SPDX/d; /^#/!q; s/^# \{0,1\}//p' "$0" ;; esac
mkdir -p "$2"
options=(--data "$2/data" --http "127.0.0.1:${HTTP_PORT:-0}")
[[ " $*" == *" listeners="* ]] || options+=(--kafka "127.0.0.1:$1")
for setting in "${@:3}"; do options+=(-D "$setting"); done
setsid nohup "${DISTRIBUTION:?}/bin/sluice" start "${options[@]}" >"$2/stdout.log" 2>&1 </dev/null &
echo $!
