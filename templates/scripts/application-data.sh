# Shared by the uninstall of an application and `destroy`: the paths that only `destroy --data` deletes, apart from BASE/checkpoints.
# requires: written-files

# is_application_data BASE PATH
is_application_data() {
  case ${2#"$1"/} in
    run/app-*.kept | run/app-*.checkpoint | run/app-*.reset | run/app-*.changes | run/app-*.queries | run/app-*.failovers) exists "$2" ;;
    # The launcher puts symbolic links into a working directory. One that cannot be searched may have files.
    spark/applications/* | submitted/home/*) [ -e "$2" ] && [ -n "$(find -H "$2" -type f 2>&1 | head -n 1)" ] ;;
    *) return 1 ;;
  esac
}

# application_data BASE: prints these paths, with those that remove_versions would create. A path may repeat.
application_data() (
  for path in "$1"/spark/applications/* "$1"/submitted/home/* "$1"/run/app-*; do
    ! is_application_data "$1" "$path" || printf '%s\n' "$path"
  done
  for version in "$1"/run/app-*.versions/*; do
    [ -d "$version" ] && [ "${version##*/}" != new ] || continue
    if has_changed_code "$version" || ! each_written "$version" is_shipped false ''; then printf '%s\n' "${version%.versions/*}.kept"; fi
  done
)
