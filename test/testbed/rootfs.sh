#!/usr/bin/env bash
# rootfs.sh NAME [RELEASE]: builds a root file system for test bed hosts, unless it is cached, and prints its directory.
#
#   java          Debian with sshd and the release's default headless Java
#   bare          Debian with sshd: no Java
#   uutils        bare, with uutils in place of GNU coreutils (Debian 13)
#   systemd       java, systemd as init with user sessions, and cron
#   sudo          systemd, with sudo and sudo-rs (Debian 13)
#   python        java and Python 3, for Python applications
#   workstation   bare, systemd as init, and the packages that the manual installs on the operator's machine
#
# RELEASE is the Debian release, whatever this machine runs: 12 (the default, with Java 17) or 13 (with Java 21).
# No other includes Python, and none ps or pgrep, because fams-ops must not need them on a host.
# Every JVM reads default options from /etc/jvm-options, which is empty unless the bed has a CDS archive.
# The result is cached in $FAMS_OPS_TEST_CACHE (default ${XDG_CACHE_HOME:-~/.cache}/fams-ops-test) and rebuilt when its recipe
# changes. The packages come from the Debian mirrors of this machine's apt, or else from mmdebstrap's default mirrors.
set -euo pipefail

die() {
  local code=$1
  shift
  echo "rootfs: $*" >&2
  exit "$code"
}

[ $# -eq 1 ] || [ $# -eq 2 ] || die 2 "usage: rootfs.sh java|bare|uutils|systemd|sudo|workstation [12|13]"
name=$1
release=${2:-12}
case $release in
  12) suite=bookworm ;;
  13) suite=trixie ;;
  *) die 2 "no Debian release '$release': 12 or 13" ;;
esac
packages=openssh-server,libfaketime
# The Node binary that suites copy to python and workstation hosts needs libatomic1.
case $name in
  bare) ;;
  java) packages+=,default-jre-headless ;;
  python) packages+=,default-jre-headless,python3,libatomic1 ;;
  uutils) packages+=,rust-coreutils ;;
  systemd) packages+=,default-jre-headless,systemd-sysv,libpam-systemd,dbus-user-session,cron ;;
  sudo) packages+=,default-jre-headless,systemd-sysv,libpam-systemd,dbus-user-session,cron,sudo,sudo-rs ;;
  workstation) packages+=,systemd-sysv,libpam-systemd,dbus-user-session,cron,sudo,curl,prometheus,prometheus-node-exporter,restic,libatomic1 ;;
  *) die 2 "no root file system called '$name': java, bare, uutils, systemd, sudo or workstation" ;;
esac

# Tests do not need these directories, and omitting them saves a third of the size.
unread=(doc man info locale i18n lintian bug icons)

# fams-ops unsets JAVA_TOOL_OPTIONS and checks /proc/PID/exe, so neither a variable nor a wrapper script can pass options to its JVMs.
# jlink can store them in the module image. It needs the JDK's jmods, but hosts must have only a JRE.
link_jvm_options() { # runs inside the root file system
  local home jre
  home=$(readlink -f /usr/bin/java) && [ -e "$home" ] || return 0
  jre=$(dpkg-query --search "$home" | cut -d: -f1)
  home=${home%/bin/java}
  cd "$(mktemp -d)"
  apt-get -qq -o APT::Sandbox::User=root download "${jre/-jre-/-jdk-}"
  dpkg-deb --extract ./*.deb jdk
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --module jdk.jlink/jdk.tools.jlink.internal.Main --module-path "jdk$home/jmods" \
    --add-modules ALL-MODULE-PATH --add-options=-XX:VMOptionsFile=/etc/jvm-options --output linked
  mv linked/lib/modules "$home/lib/modules"
  rm -rf "$PWD"
  cd /
  : >/etc/jvm-options
  # The JDK's own CDS archive is valid for one module image only.
  java -Xshare:dump >/dev/null
}

# The tools in /usr/bin are replaced, so that no PATH leads to GNU's.
link_uutils() { # runs inside the root file system
  local tool
  [ -d /usr/lib/cargo/bin/coreutils ] || return 0
  for tool in /usr/lib/cargo/bin/coreutils/*; do
    [ ! -e "/usr/bin/${tool##*/}" ] || ln -sf "$tool" /usr/bin/
  done
}

recipe() { # DIRECTORY
  # Packages that link a manual page into man1, such as the JRE, fail to install without it.
  # shellcheck disable=SC2016  # mmdebstrap's own shell expands $1
  LINK_JVM_OPTIONS="$(declare -f link_jvm_options); link_jvm_options" LINK_UUTILS="$(declare -f link_uutils); link_uutils" \
    mmdebstrap --quiet --mode=root --variant=minbase --format=directory --include="$packages" \
    "${unread[@]/#/--dpkgopt=path-exclude=/usr/share/}" \
    --essential-hook='mkdir -p "$1/usr/share/man/man1"' \
    --customize-hook='chroot "$1" env -u TMPDIR bash -ec "$LINK_JVM_OPTIONS"' \
    --customize-hook='chroot "$1" dpkg -L procps | grep bin/ | chroot "$1" xargs rm -f' \
    --customize-hook='chroot "$1" bash -ec "$LINK_UUTILS"' \
    --customize-hook='cd "$1" && rm -rf var/cache/* var/log/* var/lib/apt/lists/* etc/ssh/ssh_host_*' \
    "${apt_options[@]}" "$suite" "$1" "${sources[@]}"
}

cache=${FAMS_OPS_TEST_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/fams-ops-test}
digest=$( (declare -f recipe link_jvm_options link_uutils && echo "$packages" "${unread[@]}" "$suite" "$(uname -m)") | sha256sum | cut -c1-12)
rootfs=$cache/rootfs/$name-$release-$digest
if [ -d "$rootfs" ]; then
  echo "$rootfs"
  exit 0
fi

[ "$(id -u)" = 0 ] || die 1 "making a root file system needs root"
command -v mmdebstrap >/dev/null || die 1 "mmdebstrap is not installed"
mirror_of() { # LABEL
  # shellcheck disable=SC2016  # apt expands the field
  apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' "Label: $1" | sed -n 1p
}
mirror=$(mirror_of Debian)
security_mirror=$(mirror_of Debian-Security)
sources=()
[ -z "$mirror" ] || sources+=("deb $mirror $suite main")
[ -z "$mirror" ] || [ -z "$security_mirror" ] || sources+=("deb $security_mirror $suite-security main")
mapfile -t apt_options < <(apt-config dump Acquire::http Acquire::https Acquire::Check-Valid-Until | grep -iE 'proxy|valid-until' | sed 's/^/--aptopt=/')

# If two test files need it at once, the second waits for the first to build it.
mkdir -p "$cache/rootfs"
exec {lock}>"$cache/rootfs/.$name-$release.lock"
flock "$lock"
if [ ! -d "$rootfs" ]; then
  echo "rootfs: making '$name' ($suite, $packages), about a minute ..." >&2
  part=$rootfs.part
  # Hosts use this directory as their overlay base, so build under a temporary name.
  rm -rf --one-file-system "$part"
  recipe "$part" >&2 || die 1 "mmdebstrap failed; see above"
  chmod 755 "$part"
  mv -T "$part" "$rootfs"
  echo "rootfs: made $rootfs ($(du -sh "$rootfs" | cut -f1), ${SECONDS} s)" >&2
fi
echo "$rootfs"
