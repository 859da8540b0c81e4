// Lists the licence of every library in the archive, and fails for one that is not known to allow its redistribution.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const ALLOWED =
  /^(?:Apache-[\d.]+|MIT(?:-0)?|ISC|0BSD|BSD-[23]-Clause|BlueOak-1\.0\.0|CC0-1\.0|Unlicense|Unicode-3\.0|Public domain|CDDL-1\.[01]|EPL-[12]\.0|CPL-1\.0)$/;

const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

/** Evaluates an SPDX expression without nested brackets. */
export const allowsRedistribution = (expression = '') =>
  expression
    .replace(/[()]/g, '')
    .split(' OR ')
    .some((choice) => choice.split(' AND ').every((name) => ALLOWED.test(name)));

/** By Maven group, for Kafka 0.8 and Spark 1.3. Licences in their lock files would change the digests of their bundles. */
function oldLicenseOf(group) {
  const groupsByLicense = readJson(new URL('old-licenses.json', import.meta.url));
  return Object.keys(groupsByLicense).find((license) => groupsByLicense[license].split(' ').includes(group));
}

/** @returns {{ name: string, license: string | undefined }[]} */
export const jarLicenses = (lockFile) =>
  readJson(lockFile).jars.map(({ group, artifact, version, license }) => ({
    name: `${group}:${artifact}:${version}`,
    license: license ?? oldLicenseOf(group),
  }));

/** The libraries inside the jobs jars. */
export function jobsLibraries() {
  const pom = readFileSync(new URL('../../jobs/spark-4/pom.xml', import.meta.url), 'utf8');
  const library = (group, artifact, license) => {
    const [, version] = new RegExp(`${artifact}</artifactId><version>(.+?)<`).exec(pom);
    return { name: `${group}:${artifact}:${version} (in a renamed package)`, license };
  };
  return [library('org.jsoup', 'jsoup', 'MIT'), library('org.apache.httpcomponents.core5', 'httpcore5', 'Apache-2.0')];
}

/** Some packages still have the deprecated `licenses`. */
export function packageLicense(dir) {
  const { name, version, license, licenses } = readJson(join(dir, 'package.json'));
  return { name: `${name}@${version}`, license: license ?? licenses?.[0]?.type };
}

export function licenseList(libraries) {
  const refused = libraries.filter(({ license }) => !allowsRedistribution(license));
  if (refused.length > 0)
    throw new Error(`Check the licences of ${refused.map(({ name, license }) => `${name} (${license ?? 'none'})`).join(', ')}.`);
  return `fams-ops has the licence in LICENSE, and Node.js that in libexec/node.LICENSE. The libraries below are unmodified. Their licence texts
are in their packages and jars, or at https://spdx.org/licenses, and their sources are published under the same names.
Plugins, Java and the dependencies of applications are not listed: whoever adds them with an inventory must check their terms.

${[...new Set(libraries.map(({ name, license }) => `${name}  ${license}`))].toSorted().join('\n')}
`;
}
