import { readFileSync } from 'node:fs';
import { packageFileUrl } from './package-files.js';

export function packageVersion(): string {
  const { version } = JSON.parse(readFileSync(packageFileUrl('package.json'), 'utf8')) as { version: string };
  return version;
}
