// Spark properties that fams-ops manages in every Spark version, each with the reason that it cannot be overridden.
import type { ConfigKeyTable } from '../../../model/component.js';

export const applicationOnlyKeys: NonNullable<ConfigKeyTable['dropped']> = [
  {
    regex: /^spark\.(eventLog|sql|streaming|jars|driver|executor(?!\.logs\.)|executorEnv|hadoop|pyspark)(\.|$)/,
    why: 'it is a property of an application, and spark.config is only for the masters and workers. Set it in the config of an application, or with the flag --conf of submit',
  },
];

export const managedSparkKeys: ConfigKeyTable['owned'] = {
  'spark.deploy.recoveryMode': 'fams-ops sets it based on the number of masters',
  'spark.deploy.recoveryDirectory': 'fams-ops keeps it under its own directory',
  'spark.deploy.zookeeper.url': 'fams-ops derives it from the host roles',
  'spark.deploy.zookeeper.dir': 'fams-ops derives it from the cluster name',
  'spark.authenticate': 'fams-ops always enables Spark authentication',
  'spark.authenticate.secret': 'fams-ops generates the secret on the hosts, and an inventory must not contain secrets',
  'spark.ui.filters': 'fams-ops installs its own filter; use spark.ui.allow to control web UI access',
  'spark.ui.killEnabled': 'kill links are disabled because any site open in the same browser could trigger them',
  'spark.master.rest.enabled': 'the REST submission server is disabled; use "fams-ops submit"',
};
