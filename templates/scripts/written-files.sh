# Shared by the start script of an application, its uninstall and `destroy`: keeps the files that a program has written beside its code.
# RUN is BASE/run/app-NAME. Each entry is moved with one rename, so the next call completes the work of a killed one.
# - RUN.versions/HASH/shipped/code: hard links to the code as it was installed
# - RUN.kept/current: files that the next start moves into its version
# - RUN.kept/HASH: files of that version that cannot follow, such as installed ones that the program has changed
# requires: nothing

# The mtime of every file in a bundle; see src/bundle/archive/tarball.ts.
bundle_mtime=1426032000

exists() { [ -e "$1" ] || [ -L "$1" ]; }
is_directory() { [ -d "$1" ] && [ ! -L "$1" ]; }
# Leaves out symbolic links, whose mtime BusyBox does not keep.
mtimes() { find "$1" -name __pycache__ -prune -o -type f -exec stat -c %Y {} +; }

# has_bundle_mtime VERSION PATH, is_shipped VERSION PATH: true for an installed file, and for a directory that has one.
has_bundle_mtime() { [ "$(mtimes "$1$2" | grep -cx "$bundle_mtime")" -gt 0 ]; }
is_shipped() {
  # The versions of fams-ops 0.9.0 lack the directory.
  if [ -d "$1/shipped" ]; then exists "$1/shipped$2"; else has_bundle_mtime "$1" "$2"; fi
}

# is_unchanged VERSION PATH: for what is_shipped has left. A directory is judged by its entries.
is_unchanged() { [ -L "$1$2" ] || [ -d "$1$2" ] || has_bundle_mtime "$1" "$2"; }

has_changed_code() { [ -d "$1/code" ] && [ "$(mtimes "$1/code" | grep -cvx "$bundle_mtime")" -gt 0 ]; }

names_sum() (cd "$1" && find . -name __pycache__ -prune -o -print | LC_ALL=C sort | sha256sum)

# is_intact VERSION PATH TEST: spares each_written, which starts a process for each directory, the thousands of a large project.
is_intact() {
  case $2 in /code | */node_modules/* | */node_modules) ;; *) return 1 ;; esac
  [ -d "$1/shipped$2" ] && [ "$(names_sum "$1$2")" = "$(names_sum "$1/shipped$2")" ] || return 1
  [ "$3" = is_shipped ] || [ "$(mtimes "$1$2" | grep -cvx "$bundle_mtime")" -eq 0 ]
}

# each_written VERSION TEST COMMAND TARGET [DIR]: runs `COMMAND VERSION/PATH TARGET/PATH` for each topmost entry that fails TEST.
each_written() (
  for entry in "$1${5:-}"/* "$1${5:-}"/.[!.]* "$1${5:-}"/..?*; do
    exists "$entry" || continue
    path=${entry#"$1"}
    case $path in
      /shipped | /wheels | /packages | /secrets | /proven | /proven.new | /version.properties | /version.sh) continue ;;
      /code.zip | /code.new | /wheels.zip | /wheels.new) continue ;;
      # Python would accept the bytecode for an updated module of the same size, because the mtimes are equal.
      */__pycache__) continue ;;
    esac
    if [ "$path" != /code ] && ! "$2" "$1" "$path"; then
      "$3" "$entry" "$4$path" || exit 1
    elif is_directory "$entry" && ! is_intact "$1" "$path" "$2"; then
      each_written "$1" "$2" "$3" "$4" "$path" || exit 1
    fi
  done
)

# vacate PATH: gives an existing entry a numbered name. Merging two checkpoints would corrupt both.
vacate() {
  exists "$1" || return 0
  copy=1
  while exists "$1.~$copy~"; do copy=$((copy + 1)); done
  mv "$1" "$1.~$copy~"
}

make_directory() { [ -d "$1" ] || { make_directory "${1%/*}" && vacate "$1" && mkdir "$1"; }; }
keep_entry() { make_directory "${2%/*}" && vacate "$2" && mv "$1" "$2"; }

# collect_written RUN: empties the versions of written files. Those of the version that ran last are the ones to follow.
collect_written() (
  last=$(readlink "$1.current")
  for version in "$1.versions"/*; do
    name=${version##*/}
    [ -d "$version" ] && [ "$name" != new ] || continue
    [ "$name" != "${last##*/}" ] || name=current
    each_written "$version" is_shipped keep_entry "$1.kept/$name" || exit 1
  done
)

# return_written FROM TO: an entry stays in FROM for as long as the version has an installed file of its name.
return_written() (
  for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    exists "$entry" || continue
    target=$2/${entry##*/}
    if ! exists "$target"; then
      mv "$entry" "$target" || exit 1
    elif is_directory "$entry" && is_directory "$target"; then
      return_written "$entry" "$target" || exit 1
    else
      printf 'fams-ops: %s is part of this version; what the application wrote there is kept in %s\n' "$target" "$entry"
    fi
  done
  rmdir "$1" 2>/dev/null || :
)

# remove_version RUN NAME: renames it first, so that a partly deleted version is never used.
remove_version() {
  rm -rf "$1.versions/new" || return 1
  [ -d "$1.versions/$2" ] || return 0
  each_written "$1.versions/$2" is_shipped keep_entry "$1.kept/$2" || return 1
  if has_changed_code "$1.versions/$2"; then each_written "$1.versions/$2" is_unchanged keep_entry "$1.kept/$2" || return 1; fi
  mv "$1.versions/$2" "$1.versions/new" && rm -rf "$1.versions/new"
}

# remove_versions RUN
remove_versions() (
  collect_written "$1" || exit 1
  for version in "$1.versions"/*; do remove_version "$1" "${version##*/}" || exit 1; done
)
