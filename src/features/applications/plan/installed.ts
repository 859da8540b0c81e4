// Describes applications from the files on their hosts, for an inventory that lacks them or is old. The result is never deployed.
import type { Cluster, Host } from '../../../model/cluster.js';
import { isDeployed, type DeploymentRecord } from '../../../model/deployments.js';
import type { FactsByHost, ServiceFacts } from '../../../model/facts.js';
import { applicationComponentOf, applicationNameOf } from '../../../model/queries/applications.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';
import { CHECKPOINTS_DIR } from '../../../service-files/paths.js';
import { applicationPathsOf } from '../model/paths.js';
import { withApplicationRoles } from '../model/placement.js';
import {
  applicationsOf,
  findApplication,
  hostsOf,
  usesSpark,
  type Application,
  type Program,
  type SparkStorage,
} from '../model/settings.js';
import { textOnHost } from '../model/state.js';
import { STORED_KINDS } from './launcher-files.js';

export interface InstalledApplication {
  readonly application: Application;
  readonly storage: SparkStorage | undefined;
  /** False if its settings could not be read, so that its kind and storage are guesses. */
  readonly hasSettings: boolean;
}

const KINDS: readonly Program['kind'][] = ['pyspark', 'spark-jar', 'java', 'python', 'command'];

/** What no check and no backup depends on. */
const UNKNOWN_PROGRAM = {
  main: { path: '' },
  module: null,
  command: [],
  mainClass: null,
  files: [],
  requirements: null,
  packages: [],
  jars: [],
  python: '',
};
const UNKNOWN_SETTINGS = { args: [], user: null, cores: 1, executorMemory: '512m', jvmOptions: [], config: {}, env: {}, secretsEnv: {} };

const isStopped = (service: ServiceFacts | undefined): boolean => service?.stoppedOnPurpose === true && service.isFinished !== true;

export function installedApplicationsOf(cluster: Cluster, facts: FactsByHost, record: DeploymentRecord): readonly InstalledApplication[] {
  return [...new Set([...facts.values()].flatMap(({ applications = [] }) => applications))].flatMap((component) => {
    const serviceOn = ({ name }: Host): ServiceFacts | undefined => facts.get(name)?.services[component];
    const hosts = cluster.hosts.filter(({ name }) => facts.get(name)?.applications?.includes(component) === true);
    const host = hosts.find((one) => isServiceActive(serviceOn(one))) ?? hosts.find((one) => !isStopped(serviceOn(one))) ?? hosts[0];
    if (host === undefined) return [];
    const installed = readInstalled(applicationNameOf(component), host, cluster, facts);
    const { name } = installed.application;
    if (!readProperties(textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host).placement) ?? '').has('instance'))
      return installed;
    const launched = cluster.hosts.filter((one) => hosts.includes(one) || isDeployed(record, component, one.name)).map((one) => one.name);
    // The declared order stays, because a backup names the instances by it.
    const declared = findApplication(cluster, component);
    const all = [...new Set([...(declared ? hostsOf(declared) : []).filter((one) => launched.includes(one)), ...launched])];
    return { ...installed, application: { ...installed.application, host: all[0] ?? host.name, hosts: all } };
  });
}

function readInstalled(name: string, host: Host, cluster: Cluster, facts: FactsByHost): InstalledApplication {
  const component = applicationComponentOf(name);
  const { conf, version } = applicationPathsOf(name, cluster, host);
  const textOf = (path: string): string => textOnHost(facts.get(host.name), path) ?? '';
  const settings = readProperties(`${textOf(`${conf}.properties`)}\n${textOf(version)}`);
  const declared = findApplication(cluster, component);
  const kind = KINDS.find((one) => STORED_KINDS[one] === settings.get('kind'));
  return {
    application: {
      ...(declared ?? { ...UNKNOWN_SETTINGS, deployedAccess: { name, read: [], write: [], groups: [], transactions: [] } }),
      name,
      host: host.name,
      hosts: undefined,
      program: { ...(declared?.program ?? UNKNOWN_PROGRAM), kind: kind ?? declared?.program.kind ?? 'command' },
      restart: settings.get('restart') === 'always' ? 'always' : 'on-failure',
      everyMs: settings.has('everyMs') ? Number(settings.get('everyMs')) : null,
      memory: /-Xmx(\d+[mg])/i.exec(textOf(`${conf}.version.sh`))?.[1] ?? declared?.memory ?? '1g',
    },
    storage: storageIn(settings),
    hasSettings: kind !== undefined && settings.has('checkpoint'),
  };
}

function storageIn(settings: ReadonlyMap<string, string>): SparkStorage | undefined {
  const directory = settings.get('sharedDirectory');
  if (directory !== undefined) return { kind: 'directory', url: `file:${directory}`, directory };
  const region = settings.get('s3.endpoint.region');
  if (region === undefined) return undefined;
  const url = (settings.get('checkpoint') ?? '').replace(new RegExp(`/${CHECKPOINTS_DIR}/[^/]+/[^/]+$`), '');
  return { kind: 's3', url, endpoint: settings.get('s3.endpoint') ?? null, region, accessKeyEnv: '', secretKeyEnv: '' };
}

export const withApplications = (cluster: Cluster, applications: readonly Application[]): Cluster => ({
  ...cluster,
  applications,
  hosts: withApplicationRoles(cluster.hosts, applications),
});

/** The cluster with only this application, as it is installed. */
export function clusterOfInstalled({ application, storage }: InstalledApplication, cluster: Cluster): Cluster {
  const { sparkStorage, ...rest } = withApplications(cluster, [application]);
  const own = usesSpark(application) ? storage : sparkStorage;
  return { ...rest, ...(own !== undefined && { sparkStorage: own }) };
}

/** Replaces the declared applications with the installed ones. One that was launched, and that no host shows, stays as declared. */
export function withInstalledApplications(cluster: Cluster, facts: FactsByHost, record: DeploymentRecord): Cluster {
  const installed = installedApplicationsOf(cluster, facts, record).map(({ application }) => application);
  const unread = applicationsOf(cluster).filter(
    (application) =>
      cluster.hosts.some(
        ({ name }) => hostsOf(application).includes(name) && isDeployed(record, applicationComponentOf(application.name), name),
      ) && !installed.some((one) => one.name === application.name),
  );
  return withApplications(cluster, [...installed, ...unread]);
}
