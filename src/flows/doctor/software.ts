// Checks whether the software for the hosts is cached locally or Maven can download it, including proxy settings.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { NotCachedError } from '../../bundle/errors.js';
import { detectMaven } from '../../bundle/maven/detect.js';
import { JMX_EXPORTER } from '../../model/queries/metrics.js';
import type { AppError } from '../../errors/app-error.js';
import { localHomeDir } from '../../hosts/paths.js';
import { packageFileUrl } from '../../util/package-files.js';
import type { DoctorFinding } from './finding.js';
import { sum } from '../../util/collections.js';

type MissingSoftware = ReadonlyMap<string, AppError>;

const fromMaven = (missing: MissingSoftware): readonly string[] =>
  [...missing].flatMap(([name, error]) => (error instanceof NotCachedError && error.needsMaven ? [name] : []));

const DOWNLOAD_NOW = 'on first use; run "fams-ops bundle" to download now';

export async function checkSoftwareAvailable(
  missing: MissingSoftware,
  downloads: readonly number[],
  signal: AbortSignal,
): Promise<DoctorFinding> {
  const base = { id: 'software', status: 'ok', fix: '' } as const;
  if (missing.size === 0) return { ...base, message: 'Kafka, Spark and the jobs are available locally; nothing to download' };
  const broken = [...missing.values()].find((error) => !(error instanceof NotCachedError));
  if (broken !== undefined) return { ...base, status: 'crit', message: broken.message, fix: broken.todo.join(' ') };
  const list = new Intl.ListFormat('en');
  const names = list.format(fromMaven(missing));
  if (names === '') return { ...base, message: `fams-ops will download ${list.format(missing.keys())} ${DOWNLOAD_NOW}` };
  const maven = await detectMaven(signal);
  const megabytes = Math.ceil(sum(downloads) / 1e6);
  // The exporter has no bundle key in the inventory, so local archives cannot replace its download.
  const alternative = missing.has(JMX_EXPORTER)
    ? 'or copy the cache from a machine where you ran "fams-ops bundle"'
    : `or set kafka.bundle and spark.bundle to local archives: see ${fileURLToPath(packageFileUrl('docs/reference/inventory.md'))}`;
  switch (maven.kind) {
    case 'works':
      return {
        ...base,
        message: `Maven ${maven.version} will download ${names} (about ${megabytes} MB) ${DOWNLOAD_NOW}`,
      };
    case 'absent':
      return {
        ...base,
        status: 'crit',
        message: `downloading ${names} requires Maven (mvn), which is not installed`,
        fix: `Install Maven (apt-get install maven, dnf install maven, brew install maven), ${alternative}.`,
      };
    case 'broken':
      return {
        ...base,
        status: 'crit',
        message: `downloading ${names} requires Maven, which failed to run: ${maven.why}`,
        fix: `Install a JDK and set JAVA_HOME to it, ${alternative}.`,
      };
  }
}

const PROXY_VARIABLES = ['HTTPS_PROXY', 'https_proxy', 'HTTP_PROXY', 'http_proxy', 'ALL_PROXY', 'all_proxy'];

/** Maven ignores proxy environment variables and reads only settings.xml. This is the usual cause of a failed first download. */
export async function checkMavenProxy(env: NodeJS.ProcessEnv, missing: MissingSoftware): Promise<DoctorFinding> {
  const base = { id: 'proxy', status: 'ok', fix: '' } as const;
  const variable = PROXY_VARIABLES.find((name) => env[name] !== undefined && env[name] !== '');
  if (variable === undefined) return { ...base, message: 'no proxy is set' };
  if (fromMaven(missing).length === 0) return { ...base, message: `${variable} is set; connections to hosts do not use it` };
  const settings = await readFile(join(localHomeDir(env), '.m2', 'settings.xml'), 'utf8').catch(() => '');
  if (/<(?:proxy|mirror)>/.test(settings))
    return { ...base, message: `${variable} is set, and ~/.m2/settings.xml has a proxy or mirror for Maven` };
  return {
    ...base,
    status: 'warn',
    message: `${variable} is set, but Maven ignores it, so downloads may fail`,
    fix: 'Configure the proxy in ~/.m2/settings.xml: https://maven.apache.org/guides/mini/guide-proxies.html',
  };
}
