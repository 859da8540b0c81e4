# The hosts' disks: fill, drain, wipe, powercut.
# shellcheck shell=bash

# Mounted in the outer namespace, so that a disk outlives the power-off of its host.
make_disk() { # H
  local dir=$BED/h$1 disk
  . "$dir/settings"
  mkdir -p "$dir/disk"
  [ -n "$disk" ] || return 0
  ! in_outer findmnt "$dir/disk" >/dev/null || return 0
  case $disk in
    loop:*)
      if [ ! -f "$dir/img" ]; then
        truncate -s "${disk#loop:}" "$dir/img"
        mkfs.ext4 -q -m 0 -E lazy_itable_init=1,lazy_journal_init=1 "$dir/img"
      fi
      in_outer mount -o loop "$dir/img" "$dir/disk"
      ;;
    *) in_outer mount -t tmpfs -o "mode=755,size=$disk" tmpfs "$dir/disk" ;;
  esac
}

need_disk() { # H
  need_outer
  in_outer findmnt -no FSTYPE "$BED/h$1/disk" || die "host $1 has no disk of a limited size (up with DISK=512m)"
}

bed_fill() {
  local dir=$BED/h$1/disk left=${2:-0} type used free
  type=$(need_disk "$1")
  need_outer
  if [ "$type" = tmpfs ]; then
    used=$(in_outer df -k --output=used "$dir" | tail -n 1)
    # A tmpfs of size 0 is unlimited.
    in_outer mount -o "remount,size=$((used + left > 0 ? used + left : 1))k" "$dir"
  else
    # The host may write or delete files between the measurement and the allocation.
    for _ in 1 2 3 4 5; do
      in_outer rm -f "$dir/filler"
      free=$(in_outer df -k --output=avail "$dir" | tail -n 1)
      # The file's own metadata takes the last blocks, so fallocate can fail even though the disk is now full.
      if [ "$free" -le "$left" ] || in_outer fallocate -l "$((free - left))K" "$dir/filler" 2>/dev/null ||
        [ "$(in_outer df -k --output=avail "$dir" | tail -n 1)" -le "$((left + 64))" ]; then return; fi
    done
    die "the disk of host $1 was not filled"
  fi
}

bed_drain() {
  local dir=$BED/h$1 disk type
  type=$(need_disk "$1")
  need_outer
  . "$dir/settings"
  if [ "$type" = tmpfs ]; then
    in_outer mount -o "remount,size=$disk" "$dir/disk"
  else
    in_outer rm -f "$dir/disk/filler"
  fi
}

bed_wipe() {
  need_outer
  ! host_pid "$1" >/dev/null || die "host $1 is on: kill it first"
  in_outer rm -rf "$BED/h$1/disk/up" "$BED/h$1/disk/work" "$BED/h$1/disk/filler"
}

# EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: the file system writes nothing more, neither data nor its journal.
shut_down_disks='
import fcntl, os, struct, sys
for path in sys.argv[1:]:
    fcntl.ioctl(os.open(path, os.O_RDONLY), 0x8004587D, struct.pack("I", 2))'

bed_powercut() {
  local h disks=()
  need_outer
  for h in "$@"; do
    [ "$(need_disk "$h")" = ext4 ] || die "host $h has no ext4 disk (up with DISK=loop:512m)"
    disks+=("$BED/h$h/disk")
  done
  # The links go first, so that no host reports the failure of its disk to a peer or a client.
  for h in "$@"; do ! host_pid "$h" >/dev/null || echo "link set v$h down"; done | in_net ip -batch -
  in_outer python3 -c "$shut_down_disks" "${disks[@]}"
  for h in "$@"; do bed_kill "$h"; done
  # The next mount replays the journal. A file system that stays busy would keep its page cache, so the loop device must be gone.
  for h in "$@"; do
    in_outer umount "$BED/h$h/disk"
    poll 20 is_detached "$BED/h$h/img" || die "the disk of host $h is still in use"
    make_disk "$h"
  done
}

is_detached() { # IMAGE
  [ -z "$(losetup -j "$1")" ]
}
