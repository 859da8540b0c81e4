// Keeps a restart from stopping the last ready instance of an application that has several.
import { errorReasonOf } from '../../../errors/app-error.js';
import type { ComponentRuntime } from '../../../model/component-runtime.js';
import type { LiveCluster } from '../../../model/live.js';
import { applicationNameOf } from '../../../model/queries/applications.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { lastInstanceRisk } from '../model/risks.js';
import { readApplicationReport, type ApplicationReport } from './report.js';

/** @returns the reason if the host cannot be asked */
async function reportOf({ instance, layout }: PlacedInstance, live: LiveCluster): Promise<ApplicationReport | string> {
  if (!live.isReachable(instance.host.name)) return 'its host cannot be reached';
  return readApplicationReport(live.session(instance.host.name), layout.service, live.signal).catch(errorReasonOf);
}

const describe = (report: ApplicationReport | string): string =>
  typeof report === 'string' ? report : (report.state?.reason ?? (report.isExpectedUp ? 'it is starting' : 'it is not running'));

export const applicationStopRisks: ComponentRuntime['stopRisks'] = async ({ component, host }, resolved, live) => {
  const placed = placedInstancesOf(resolved, component);
  if (placed.length < 2) return { risks: [], detail: 'the application resumes from its checkpoint' };
  const all = await Promise.all(placed.map(async (one) => ({ host: one.instance.host.name, report: await reportOf(one, live) })));
  const own = all.find((one) => one.host === host.name)?.report;
  if (typeof own === 'object' && !own.isServing) return { risks: [], detail: 'this instance is not ready' };
  const others = all.filter((one) => one.host !== host.name);
  const serving = others.find(({ report }) => typeof report === 'object' && report.isServing);
  if (serving !== undefined) return { risks: [], detail: `the instance on ${serving.host} is ready` };
  const detail = others.map((one) => `on ${one.host}, ${describe(one.report)}`).join('; ');
  const isComing = others.some(({ report }) => typeof report === 'object' && report.isExpectedUp && report.state?.state !== 'running');
  return { risks: [lastInstanceRisk(applicationNameOf(component), detail, !isComing)], detail };
};
