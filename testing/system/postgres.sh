#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs a new server of Debian's PostgreSQL on 127.0.0.1 until it is ended: testing/system/postgres.sh FOLDER [OPTION...]
# FOLDER gets its data and its socket, where the user postgres needs no password. The options are those of the program postgres.
set -euo pipefail
case " $* " in *" -h "* | *" --help "*) exec sed -n '1d; /SPDX/d; /^#/!q; s/^# \{0,1\}//p' "$0" ;; esac
programs=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
# PostgreSQL refuses to run as root, and the namespace of a private network has no other user.
as_user=()
[ "$(id -u)" -ne 0 ] || as_user=(unshare --map-user=1000 --map-group=1000)
"${as_user[@]}" "$programs/initdb" --pgdata "$1" --username postgres --auth-local=trust --auth-host=scram-sha-256 \
    --no-sync --no-locale --encoding=UTF8 > /dev/null
exec "${as_user[@]}" "$programs/postgres" -D "$1" -c listen_addresses=127.0.0.1 -k "$1" -c fsync=off "${@:2}"
