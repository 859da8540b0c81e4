# Shared by the scripts that install, inspect or remove software and data: finds files and processes that fams-ops does not manage.

# real_path PATH: prints the real path, even if its last components do not exist. Changes directory, so call it in $(...).
real_path() {
  rest=''
  there=$1
  while [ ! -e "$there" ] && [ ! -L "$there" ] && [ -n "$there" ]; do
    rest=/${there##*/}$rest
    there=${there%/*}
  done
  # `cd -P` resolves a directory without starting a process.
  if cd -P -- "${there:-/}" 2>/dev/null; then there=$PWD; else there=$(readlink -f -- "$there"); fi
  there=${there%/}$rest
  printf '%s\n' "${there:-/}"
}

# read_record FILE: sets $digest, $recorded (the listing hash) and $placed (the directory) from an install record.
read_record() {
  digest='' recorded='' placed=''
  while read -r key value; do
    case $key in
      digest) digest=$value ;;
      listing) recorded=$value ;;
      dir) placed=$value ;;
    esac
  done 2>/dev/null <"$1"
  [ -n "$digest" ]
}

# names_dir DIR: true if the record that was last read refers to DIR. A record without a `dir` line refers to the only possible directory.
names_dir() {
  [ -z "$placed" ] || [ "$placed" = "$1" ] || [ "$(real_path "$placed")" = "$(real_path "$1")" ]
}

# record_for RECORD DIR: sets $record to the install record of DIR. The first directory of a product uses RECORD, such as kafka.record. Each
# further one, as after an upgrade, has its own: kafka@DIRECTORY.record.
record_for() {
  record=${1%.record}@${2##*/}.record
  [ ! -f "$record" ] || return 0
  asked=${digest:-}
  if ! read_record "$1" || names_dir "$2"; then record=$1; fi
  digest=$asked
}

# product_of RECORD: sets $product to the product name, such as kafka.
product_of() {
  product=${1##*/}
  product=${product%.record}
  product=${product%%@*}
}

# tenants HOME DIR RECORD: prints the install records of other clusters in this home that refer to DIR, one per line.
tenants() {
  product_of "$3"
  for other in "$1"/.fams-ops/*/bundles/"$product"*.record; do
    [ -f "$other" ] && [ "${other%/*}" != "${3%/*}" ] || continue
    if read_record "$other" && names_dir "$2"; then printf '%s\n' "$other"; fi
  done
}

# contents DIR: prints the sorted paths of everything in DIR except directories. Skips the logs that Kafka and Spark tools write under
# `logs` and `work`, but not other files that a user keeps there.
contents() (
  cd "$1" 2>/dev/null || exit
  find . '(' -path './logs/*' -o -path './work/*' ')' -type f '(' -name '*.log' -o -name '*.log.*' -o -name '*.out' -o -name '*.out.*' \
    -o -name stdout -o -name stderr ')' -o ! -type d -print | LC_ALL=C sort
)

# unmanaged_files DIR RECORD: prints the files in DIR that are not in the manifest next to RECORD. Without a manifest, all files count as
# unmanaged unless DIR is unchanged since unpacking. RECORD is empty if no record refers to DIR.
unmanaged_files() (
  manifest=${2%.record}.manifest
  if [ -z "$2" ]; then
    cd "$1" && find . ! -type d | LC_ALL=C sort
  elif [ -f "$manifest" ]; then
    contents "$1" | LC_ALL=C grep -vxF -f "$manifest"
  elif ! read_record "$2" || [ "$(listing "$1")" != "$recorded" ]; then
    contents "$1"
  fi | sed 's,^\./,,'
)

# few: joins the first five input lines into one.
few() {
  shown='' more=''
  for _ in 1 2 3 4 5; do
    IFS= read -r name || break
    shown="$shown${shown:+, }$name"
  done
  if IFS= read -r name; then more=', ...'; fi
  printf '%s%s\n' "$shown" "$more"
}

# users DIR: prints the pids of processes that use DIR in their working directory, open files or arguments. DIR must be a real path.
users() {
  {
    LC_ALL=C grep -lF -e "$1/" /proc/[0-9]*/cmdline 2>/dev/null | sed 's,^/proc/\([0-9]*\)/.*,\1,'
    owner=''
    ls -ln /proc/[0-9]*/cwd /proc/[0-9]*/fd 2>/dev/null | while IFS= read -r entry; do
      case $entry in
        /proc/*/fd:)
          owner=${entry#/proc/}
          owner=${owner%/fd:}
          continue
          ;;
      esac
      case $entry in *" -> $1" | *" -> $1/"*) ;; *) continue ;; esac
      case $entry in
        *'/cwd -> '*)
          owner=${entry%%/cwd -> *}
          printf '%s\n' "${owner##*/proc/}"
          ;;
        *) printf '%s\n' "$owner" ;;
      esac
    done
  } | sort -un | while read -r number; do
    [ "$number" = $$ ] || [ ! -e "/proc/$number/stat" ] || printf '%s\n' "$number"
  done
}

# works_in PID BASE: true if the working directory of the process is under BASE, as for every service, executor and Spark application.
works_in() {
  case $(readlink "/proc/$1/cwd" 2>/dev/null) in "$(real_path "$2")"/*) return 0 ;; esac
  return 1
}

# mounts DIR: prints the mount points at or under DIR. DIR must be a real path.
mounts() {
  while read -r number parent devices root point rest; do
    # The kernel escapes whitespace in octal, for example \040.
    case $point in *\\*)
      # shellcheck disable=SC2059
      point=$(printf "$(printf %s "$point" | sed 's/%/%%/g')x")
      point=${point%x}
      ;;
    esac
    case $point in "$1" | "${1%/}"/*) printf '%s\n' "$point" ;; esac
  done 2>/dev/null </proc/self/mountinfo
}
