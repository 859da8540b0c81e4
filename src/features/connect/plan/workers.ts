// The parts of a plan that concern the workers as a whole: workers that keep crashing, and new plugin versions.
import { formatList } from '../../../util/text.js';
import type { Cluster } from '../../../model/cluster.js';
import type { DeployedConnector } from '../model/admin.js';
import { actionHead, type Action, type Stage } from '../../../model/plan/action.js';
import { CONNECT } from '../model/names.js';
import { isNameOf } from '../model/plugins/registry.js';

/** Pauses the connectors that `actions` stop, pause or remove. Those actions need a worker, which one of these connectors may crash. */
export const planHalts = (actions: readonly Action[]): Stage => ({
  id: 'connector-halt',
  title: 'Pause connectors while the workers are failing',
  actions: actions.flatMap((action): readonly Action[] => {
    if (action.kind !== 'connector-remove' && (action.kind !== 'connector' || action.state === 'running')) return [];
    const { host, name } = action;
    const summary = `pause connector ${name} without a worker`;
    return [{ ...actionHead(host, CONNECT, 'connector-halt', name), summary, name }];
  }),
  width: 'all',
  after: [],
});

interface InstalledPlugin {
  readonly version: string;
  readonly classes?: readonly string[];
}

const PIN = 'connector.plugin.version';

/** A connector gets the newest version of its class when its worker restarts, although its config has not changed. */
export function pluginVersionNotes(
  { connect }: Cluster,
  deployed: readonly DeployedConnector[],
  plugins: readonly InstalledPlugin[],
): readonly string[] {
  return deployed.flatMap(({ name, version, config: current }) => {
    const config = connect?.connectors.find((one) => one.name === name)?.config ?? current;
    const versions = plugins
      .filter(({ classes = [] }) => classes.some((one) => isNameOf(config['connector.class'] ?? '', one)))
      .map((plugin) => plugin.version);
    if (version === undefined || config[PIN] !== undefined || versions.length === 0) return [];
    const pin = `To keep version ${version}, set ${PIN} in its config`;
    // Only Maven coordinates tell the version before a worker has loaded the plugin.
    if (!versions.every((one) => /^\d/.test(one)))
      return versions.length === 1
        ? []
        : [`${versions.length} plugins have the class of connector ${name}, and it runs the newest. ${pin}`];
    const [newest = version] = versions.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }));
    if (newest === version) return [];
    const move = `connector ${name} moves from version ${version} of its plugin to ${newest} when the workers restart`;
    return [versions.includes(version) ? `${move}, because the workers have ${formatList(versions)}. ${pin}` : move];
  });
}
