import type { HostFacts, ServiceFacts } from '../../../model/facts.js';
import type { DeployedApplication } from '../plan/deployed.js';

/** An instance whose host has been read. */
export type Observed = DeployedApplication & { readonly host: HostFacts; readonly service: ServiceFacts; readonly target: string };

export const observed = (deployed: readonly DeployedApplication[]): readonly Observed[] =>
  deployed.flatMap(({ host, service, ...rest }) =>
    host === undefined || service === undefined
      ? []
      : [{ ...rest, host, service, target: `${host.host}/${rest.placed.instance.component}` }],
  );
