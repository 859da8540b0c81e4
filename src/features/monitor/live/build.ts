// Tells one installation of fams-ops from the next, so that the loop ends after an update.
import { statSync } from 'node:fs';
import { packageFileUrl, packageVersion } from '../../../util/package-files.js';

/** Of the files as they are now, whatever code this process has loaded. Empty while an update replaces them. */
export function installedBuild(): string {
  try {
    return `${packageVersion()} ${statSync(packageFileUrl('package.json')).ino}`;
  } catch {
    return '';
  }
}
