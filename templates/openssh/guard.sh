# guard.sh DIR: runs on the operator's machine, and ends the ssh processes of one connection when fams-ops exits, even by kill -9.
# Each line of stdin lists the process groups that are running. The kernel closes stdin when fams-ops exits.
trap '' HUP INT TERM
groups=''
while read -r line; do groups=$line; done
for group in $groups; do kill -TERM "-$group"; done
rm -rf -- "$1"
