// The calculator's files and port for a real site. An inventory without `formats`, `pages` and `publish` has none.
import type { Instance, PlannedFile, PortSpec, ResolvedInstances } from '../../../model/component.js';
import { instancesOf } from '../../../model/queries/instances.js';
import { HOT_LIST_JOB } from '../../../model/queries/jobs.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { renderRules, rulesDigestOf } from '../hot-list/rules.js';

export interface SiteLayout {
  /** Lines for calculator.properties. */
  readonly properties: string;
  readonly files: readonly PlannedFile[];
  readonly ports: readonly PortSpec[];
}

export const PUBLISH_PORT = 'publish';
const NOTHING: SiteLayout = { properties: '', files: [], ports: [] };

export function siteLayoutOf(instance: Instance, resolved: ResolvedInstances): SiteLayout {
  const parts = [rulesLayoutOf(instance, resolved), publishLayoutOf(instance, resolved)];
  return {
    properties: parts.map(({ properties }) => properties).join(''),
    files: parts.flatMap(({ files }) => files),
    ports: parts.flatMap(({ ports }) => ports),
  };
}

function rulesLayoutOf({ host }: Instance, { cluster }: ResolvedInstances): SiteLayout {
  const { calculator } = cluster.streaming;
  if (calculator.rules === undefined) return NOTHING;
  const file = { path: `${hostDirsOf(cluster, host).conf}/calculator-rules.json`, text: `${renderRules(calculator)}\n`, mode: 0o644 };
  const values = { file: file.path, sha256: rulesDigestOf(calculator) };
  return { properties: renderProperties({ template: readTemplate('jobs/rules.properties'), values }), files: [file], ports: [] };
}

function publishLayoutOf({ host }: Instance, resolved: ResolvedInstances): SiteLayout {
  const { publish } = resolved.cluster.streaming.calculator;
  if (publish === undefined) return NOTHING;
  const { port, origins, site = '' } = publish;
  const text = readTemplate('jobs/hot.js').replace('PUBLISH_PORT', String(port));
  const script = { path: `${hostDirsOf(resolved.cluster, host).conf}/hot.js`, text, mode: 0o644 };
  const peers = instancesOf(resolved, HOT_LIST_JOB).flatMap((other) =>
    other.host.name === host.name ? [] : `${other.host.address}:${port}`,
  );
  const values = { address: host.address, port: String(port), origins: origins.join(), peers: peers.join(), script: script.path, site };
  return {
    properties: renderProperties({ template: readTemplate('jobs/publish.properties'), values }),
    files: [script],
    ports: [{ name: PUBLISH_PORT, address: host.address, port, clients: true, inventoryKey: 'streaming.calculator.publish.port' }],
  };
}
