// Renders the templates of `monitor`. What only one Kafka generation needs is in a folder named after its metadata quorum.
import { z } from 'zod';
import { fillTemplate, readTemplate } from '../../../../service-files/formats/templates.js';

export type MetadataQuorumKind = 'kraft' | 'zookeeper';

export type Placeholders = Readonly<Record<string, string>>;

export function renderMonitoringFile(name: string, values: Placeholders): string {
  const template = readTemplate(`monitor/${name}`);
  return fillTemplate(template, Object.fromEntries(Object.entries(values).filter(([value]) => template.includes(`\${${value}}`))));
}

/** The common rule groups, followed by those in each of the folders. */
export const renderRules = (name: string, folders: readonly string[], values: Placeholders): string =>
  renderMonitoringFile(name, values) +
  folders.map((folder) => renderMonitoringFile(`${folder}/${name}`, values).replace(/^(?=.)/gm, '  ')).join('');

const dashboardSchema = z.looseObject({ tags: z.array(z.string()), panels: z.array(z.unknown()) });

const readDashboard = (dir: string): z.output<typeof dashboardSchema> =>
  dashboardSchema.parse(JSON.parse(readTemplate(`${dir}/grafana-dashboard.json`)));

/** The common panels, followed by those of the generation. */
export function renderHealthDashboard(quorum: MetadataQuorumKind, morePanels: readonly object[]): string {
  const [common, own] = [readDashboard('monitor'), readDashboard(`monitor/${quorum}`)];
  return `${JSON.stringify({ ...common, tags: [...common.tags, ...own.tags], panels: [...common.panels, ...own.panels, ...morePanels] }, null, 2)}\n`;
}
