#!/usr/bin/env bash
# cds.sh ROOTFS BUNDLE: builds an AppCDS archive of the Kafka 4 BUNDLE for the Java in ROOTFS, unless it is cached, and prints its path.
#
# An archive is valid only for the same jars in the same place and order. So the bundle is unpacked as on a host: into /home/fams of an
# overlay in the temporary directory.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
rootfs=$1 bundle=$2
training=$here/CdsTraining.java
cache=${FAMS_OPS_TEST_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/fams-ops-test}/cds
digest=$( (cat "$0" "$training" && stat -c '%n %Y' "$rootfs/etc/jvm-options" && echo "${bundle##*/}") | sha256sum | cut -c1-12)
archive=$cache/kafka-$digest.jsa

train() { # WORK ROOTFS BUNDLE TRAINING; runs in namespaces of its own
  mkdir "$1"/{up,work,root}
  mount -t overlay overlay -o "lowerdir=$2,upperdir=$1/up,workdir=$1/work" "$1/root"
  mount -t proc proc "$1/root/proc"
  mount --rbind /dev "$1/root/dev"
  ip link set lo up
  hostname localhost
  echo '127.0.0.1 localhost' >"$1/root/etc/hosts"
  mkdir -p "$1/root/home/fams"
  tar -xzpof "$3" -C "$1/root/home/fams"
  cp "$4" "$1/root/tmp"
  chroot "$1/root" env -i PATH=/usr/bin bash -ec '
    cd /tmp
    kafka=$(echo /home/fams/kafka_*)
    keytool -J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -dname CN=localhost -keystore node.p12 -storepass training
    exec timeout 300 java -XX:TieredStopAtLevel=1 -Xmx512m -XX:ArchiveClassesAtExit=/tmp/kafka.jsa -Djava.net.preferIPv4Stack=true \
      "-Dlog4j2.configurationFile=$kafka/config/tools-log4j2.properties" -cp "$kafka/libs/*" CdsTraining.java'
}

mkdir -p "$cache"
# If two test files need it at once, the second waits for the first to build it.
exec {lock}>"$cache/.lock"
flock "$lock"
if [ ! -f "$archive" ]; then
  work=$(mktemp -d)
  trap 'rm -rf --one-file-system "$work"' EXIT
  unshare --net --mount --pid --uts --fork --kill-child bash -ec "$(declare -f train); train \"\$@\"" bash \
    "$work" "$rootfs" "$bundle" "$training" >"$work/log" 2>&1 </dev/null || {
    echo "cds: the training run failed: $(grep -vE '\[cds|^\s+at ' "$work/log" | tail -n 20)" >&2
    exit 1
  }
  install -m 444 "$work/up/tmp/kafka.jsa" "$archive.part"
  mv "$archive.part" "$archive"
  echo "cds: made $archive (${SECONDS} s)" >&2
fi
echo "$archive"
