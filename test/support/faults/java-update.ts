// Java as RHEL packages it: the directory has the patch level in its name, and each update replaces it with another.
import type { Faults } from './faults.js';

const UPDATE = `
cd /usr/lib/jvm
old=$(readlink -f /usr/bin/java)
old=\${old%/bin/java}
major=$(sed -n 's/^JAVA_VERSION="\\([0-9]*\\).*/\\1/p' "$old/release")
new=java-$major-openjdk-$major.0.$0.0.9-1.el9.x86_64
cp -a "$old" "$new"
rm -r "$old"
find . -maxdepth 1 -type l -delete
[ "$1" = without-links ] || { ln -s "$new" "jre-$major" && ln -s "$new" jre; }
ln -sf "$PWD/$new/bin/java" /etc/alternatives/java
`;

/** @param links `without-links` leaves no symlink that names the major version, as with a vendor's archive */
export async function updateJava(faults: Faults, host: number, patch: number, links: 'with-links' | 'without-links'): Promise<void> {
  await faults.root(host, ['sh', '-ec', UPDATE, String(patch), links]);
}
