// Translates a host's Python into pip's options and environment markers, and tells whether it can load a wheel.
import { minorVersionOf, type PythonTarget } from './host-python.js';

const LEGACY_MANYLINUX: Readonly<Record<number, string>> = { 17: 'manylinux2014', 12: 'manylinux2010', 5: 'manylinux1' };

/** Best first. pip does not infer the older versions of a C library from the newest. */
function platformsOf({ libc, libcVersion, machine }: PythonTarget): readonly string[] {
  const [major = 0, newest = 0] = libcVersion.split('.').map(Number);
  const minors = Array.from({ length: newest + 1 }, (_, i) => newest - i);
  const tags = minors.flatMap((minor) =>
    libc === 'musl' ? [`musllinux_${major}_${minor}`] : [`manylinux_${major}_${minor}`, LEGACY_MANYLINUX[minor] ?? []].flat(),
  );
  return [...tags, 'linux'].map((tag) => `${tag}_${machine}`);
}

export const pipOptionsFor = (target: PythonTarget): readonly string[] => [
  '--only-binary=:all:',
  '--implementation=cp',
  `--python-version=${target.python}`,
  `--abi=${target.abi}`,
  ...platformsOf(target).map((platform) => `--platform=${platform}`),
];

/** The kernel's version is left out, because a lock file must outlast a kernel update. */
export const markersOf = (target: PythonTarget): Readonly<Record<string, string>> => ({
  implementation_name: 'cpython',
  implementation_version: target.python,
  os_name: 'posix',
  platform_machine: target.machine,
  platform_python_implementation: 'CPython',
  platform_release: '0',
  platform_system: 'Linux',
  platform_version: '0',
  python_full_version: target.python,
  python_version: minorVersionOf(target),
  sys_platform: 'linux',
});

/** @returns the first wheel that is not built for the host's architecture and C library */
export function findForeignWheel(files: readonly string[], host: PythonTarget): string | undefined {
  const supported = ['any', ...platformsOf(host)];
  const platformsIn = (file: string): readonly string[] => file.slice(file.lastIndexOf('-') + 1, -'.whl'.length).split('.');
  return files.find((file) => !platformsIn(file).some((platform) => supported.includes(platform)));
}
