# Shared by the scripts of this folder. BENCH_LIBS is the folder of measuring tools that setup.sh made.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
: "${BENCH_LIBS:?folder made by setup.sh}"
JAVA=${JAVA:-java}
CP="$BENCH_LIBS/classes:$BENCH_LIBS/*"
HZ=$(getconf CLK_TCK)

# A Java program with the JVM options that Kafka's own kafka-producer-perf-test.sh uses.
jrun() {
  "$JAVA" -Xmx512M -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
    -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true -Dlog4j2.configurationFile="$here/log4j2.properties" -cp "$CP" "$@"
}

# CPU seconds (user+system) used so far by the processes of SERVER_PID (one, or several apart by blanks)
srv_cpu() {
  local p t=0
  for p in ${SERVER_PID:-}; do
    t=$((t + $(sed 's/.*) //' "/proc/$p/stat" 2>/dev/null | awk '{print $12+$13}')))
  done
  awk "BEGIN{printf \"%.2f\", $t/$HZ}"
}

# The id and the clock ticks of each kernel thread that writes the page cache back or commits the file system's journal
kernel_ticks() {
  { cat /proc/[0-9]*/stat 2>/dev/null || true; } | awk '$2 ~ /^.(kworker|jbd2|xfsaild)/ {id = $1; sub(/.*[)] /, ""); print id, $12 + $13}'
}

# Their CPU seconds since an earlier output of kernel_ticks. Idle workers end, so each thread is compared with itself.
kernel_cpu_since() {
  awk -v hz="$HZ" 'NR == FNR {before[$1] = $2; next} {t += $2 - before[$1]} END{printf "%.2f", t / hz}' <(echo "$1") <(kernel_ticks)
}

# Bytes that the device of a folder has written
disk_bytes() {
  awk '{printf "%.0f", $7 * 512}' "/sys/dev/block/$(stat -c %Hd:%Ld "$1")/stat"
}

# resident MB of the same processes, together
srv_rss() {
  local p t=0
  for p in ${SERVER_PID:-}; do
    t=$((t + $(awk '/^VmRSS/{print $2}' "/proc/$p/status" 2>/dev/null || echo 0)))
  done
  echo $((t / 1024))
}

# Prints how many of the same processes have ended. A node that was declared dead ends, whatever its log says.
srv_ended() {
  local p ended=0
  for p in $SERVER_PID; do kill -0 "$p" 2>/dev/null || ended=$((ended + 1)); done
  echo $ended
}

# Fills the page cache, as it is on any machine that has stored records for a while. A virtual machine gives free memory back to
# its host, and the first write to such a page costs several times the copy: without this, each broker pays for what the machine did before.
fill_page_cache() {
  truncate -s "$(awk '/^MemTotal/{print $2}' /proc/meminfo)K" "$1"   # all holes: takes no disk
  cat "$1" >/dev/null
}

# Exports DISTRIBUTION: the one that is set, or the one below deploy/target.
find_distribution() {
  DISTRIBUTION=${DISTRIBUTION:-$(find "$here/../deploy/target" -maxdepth 1 -type d -name 'sluice-*' 2>/dev/null | sort | tail -1)}
  [ -x "$DISTRIBUTION/bin/sluice" ] || { echo "no distribution below deploy/target: mvn package -Pquick -pl deploy -am" >&2; exit 2; }
  export DISTRIBUTION
}
