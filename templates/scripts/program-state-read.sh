# program-state-read.sh CHECKPOINT WORK: lists the files of a plain program, and the links that lead out of CHECKPOINT.
# requires: nothing
list() (
  [ -e "$2" ] || exit 0
  cd "$2" && find . -type f -exec stat -c "file %s $1/%n" {} +
)

list checkpoint "$1" && list work "$2" || exit 1
if [ -e "$1" ]; then
  cd -P "$1" || exit 1
  find . -type l | while IFS= read -r link; do
    case $(readlink -f "$link")/ in "$PWD"/*) ;; *) [ ! -e "$link" ] || printf 'link %s\n' "${link#./}" ;; esac
  done
fi
