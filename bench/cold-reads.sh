#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# The latency of live clients beside a consumer of history on a slow disk, and the broker's CPU for a backlog in the page cache.
# It slows the disk for the broker's process only, and so needs root and cgroup v1's blkio.throttle.
# Usage: [DISTRIBUTION=DIR] bench/cold-reads.sh [--seconds N] [--disk MB] [--backlog MB] [--label NAME] [--out DIR]
#   --seconds  how long each latency is measured (default 10)
#   --disk     what the slow disk reads in a second (default 20)
#   --backlog  size of the cached backlog (default 1000)
#   --label    names the build in the figures (default sluice)
#   --out      folder for data, the log and figures (default bench/target/cold-reads/TIME). It must be on a disk
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
seconds=10 disk=20 backlog=1000 label=sluice out=''
while [ $# -gt 0 ]; do
  case $1 in
  --seconds) seconds=$2 ;;
  --disk) disk=$2 ;;
  --backlog) backlog=$2 ;;
  --label) label=$2 ;;
  --out) out=$2 ;;
  *) sed -n '3,10s/^# //p' "$0" >&2; exit 2 ;;
  esac
  shift 2
done
out=${out:-$here/target/cold-reads/$(date +%Y%m%d-%H%M%S)}
mkdir -p "$out"; out=$(cd "$out" && pwd)

blkio=/sys/fs/cgroup/blkio
[ -w $blkio/blkio.throttle.read_bps_device ] || { echo "cannot slow the disk: this needs root and $blkio" >&2; exit 2; }
device=/sys/dev/block/$(stat -c '%Hd:%Ld' "$out")
[ -e "$device" ] || { echo "$out is not on a disk: choose another folder with --out" >&2; exit 2; }
[ ! -e "$device/partition" ] || device=$device/..

if [ -z "${BENCH_LIBS:-}" ]; then
  "$here/setup.sh" >&2
  export BENCH_LIBS=$here/target/tools
fi
. "$here/lib.sh"
find_distribution

port=$((10000 + $$ % 90 * 100)) data=$out/data-$$ group=$blkio/sluice-cold-reads-$$ reader='' SERVER_PID=''
warmup=5 rate=1000
# The history must last for the start of the live clients, their warm-up and the measurement.
history=$(((seconds + warmup + 4) * disk * 1000))

clean() {
  [ -z "$reader" ] || pkill -KILL -P "$reader" || true
  if [ -n "$SERVER_PID" ]; then
    kill -KILL "$SERVER_PID" 2>/dev/null || true
    while kill -0 "$SERVER_PID" 2>/dev/null; do sleep 0.1; done
  fi
  [ ! -d "$group" ] || rmdir "$group"
  cat "$data/stdout.log" >>"$out/server.log" 2>/dev/null || true
  rm -rf "$data"
}
trap clean EXIT

record() { tee -a "$out/figures.jsonl"; }

step() { # STEP TOPIC FIGURE OPTION..
  jrun io.sluice.bench.load.Tiering "step=$1" "bootstrap=127.0.0.1:$port" "topic=$2" "label=$label" "w=$3" "${@:4}"
}

fill() { # TOPIC RECORDS BYTES
  head -c "$3" /dev/zero | tr '\0' x >"$data/payload"
  jrun org.apache.kafka.tools.ProducerPerformance --bootstrap-server "127.0.0.1:$port" --topic "$1" --num-records "$2" \
    --payload-file "$data/payload" --throughput -1 --command-property batch.size=131072 linger.ms=5 >/dev/null
}

live() { # FIGURE
  local figures
  figures=$(step live live "$1" "rate=$rate" "warmup=$warmup" "records=$((rate * (warmup + seconds)))")
  [[ $figures == *'"unread":0,'* ]] || { echo "live records are missing: $figures" >&2; exit 1; }
  echo "$figures"
}

# One pass. The broker trusts the page cache with what was read in the last ten seconds, so passes must be further apart.
read_backlog() {
  local before figures
  before=$(srv_cpu)
  figures=$(step read backlog cached-backlog "records=$((backlog * 100))")
  awk -v figures="${figures%\}}" "BEGIN{printf \"%s,\\\"srv_cpu_s_per_gb\\\":%.3f}\\n\", figures, ($(srv_cpu) - $before) * 1000 / $backlog}"
}

started=$(IDLE_S=0 "$here/startup.sh" "$label" "127.0.0.1:$port" "$here/start-sluice.sh" "$port" "$data")
SERVER_PID=${started##*\"pid\":}; SERVER_PID=${SERVER_PID%\}}
jrun io.sluice.bench.load.TopicTool "127.0.0.1:$port" live 1 1 >/dev/null
fill history "$history" 1000
fill backlog $((backlog * 100)) 10000
sync -f "$data"

read_backlog >/dev/null
live warm-up >/dev/null
read_backlog | record
live live-alone | record
read_backlog | record

find "$data" -path '*history*' -type f -exec dd if={} iflag=nocache count=0 status=none \;
mkdir "$group"
echo "$(cat "$device/dev") $((disk * 1000000))" >"$group/blkio.throttle.read_bps_device"
echo "$SERVER_PID" >"$group/cgroup.procs"
step read history cold-history "records=$history" >"$data/reader" &
reader=$!
live live-beside-cold-history | record
kill -0 "$reader" 2>/dev/null || { echo "the history was read too early: it did not come from the slow disk" >&2; exit 1; }
wait "$reader"
reader=''
record <"$data/reader"
