import { isIP } from 'node:net';
import type { HostFactsRequest } from '../../model/facts.js';

/** Three paths, then four arguments per item to inspect: kind, index, name, option. Host names go last, to be resolved in parallel. */
export function hostFactsScriptArgs(request: HostFactsRequest): readonly string[] {
  const { files, secrets = [], bundles, services, names, logs = {}, counted = {}, scanned = [], unlisted = [] } = request;
  const argsFor = (kind: string, all: readonly string[]): readonly string[] => all.flatMap((path, i) => [kind, String(i), path, '']);
  return [
    request.home,
    request.base,
    request.javaHome ?? '',
    ...argsFor('file', files),
    ...argsFor('secret', secrets),
    ...dirsToInspect(request).flatMap(({ path, data }, i) =>
      data ? ['data', String(i), path, counted[path] ?? ''] : ['dir', String(i), path, ''],
    ),
    ...bundles.flatMap(({ dir, record }, i) => [unlisted.includes(dir) ? 'unlisted' : 'bundle', String(i), dir, record]),
    ...services.flatMap((component, i) => ['service', String(i), component, logs[component] ?? '']),
    ...scanned.flatMap(({ dir, component }, i) => ['scan', String(i), dir, component]),
    ...names.flatMap((name, i) => (isIP(name) === 0 ? ['name', String(i), name, ''] : [])),
  ];
}

/** Returns the requested directories without duplicates. facts.sh identifies each directory by its index in this list. */
export function dirsToInspect({ dirs, dataDirs }: HostFactsRequest): readonly { readonly path: string; readonly data: boolean }[] {
  return [...new Set([...dirs, ...dataDirs])].map((path) => ({ path, data: dataDirs.includes(path) }));
}
