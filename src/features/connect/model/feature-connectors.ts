// The connectors that are built into fams-ops. Clusters depend on their names, so those never change.

/** A connector that another feature runs on the workers. The inventory does not declare it. */
export interface FeatureConnector {
  readonly name: string;
  /** The feature's name, which is also the prefix of its check ids. */
  readonly feature: string;
  /** Set if the class is in neither Kafka nor a plugin. */
  readonly className?: string;
  readonly mayHaveNoTasks?: true;
  /** Why its offsets must not be reset, and what to do instead. */
  readonly reset: { readonly harm: string; readonly todo: string };
}

const reset = {
  harm: 'copy every record a second time',
  todo: 'To copy a topic anew, delete it on the standby, then run "fams-ops provision".',
};

export const MIRROR_RECORDS = {
  name: 'fams-ops-mirror-records',
  feature: 'mirror',
  className: 'fams.connect.mirror.MirrorConnector',
  reset,
} as const satisfies FeatureConnector;

/** It has a task only once a group reads a mirrored topic. */
export const MIRROR_CHECKPOINTS: FeatureConnector = { name: 'fams-ops-mirror-checkpoints', feature: 'mirror', mayHaveNoTasks: true, reset };

export const FEATURE_CONNECTORS: readonly FeatureConnector[] = [MIRROR_RECORDS, MIRROR_CHECKPOINTS];

export const featureConnectorOf = (name: string): FeatureConnector | undefined => FEATURE_CONNECTORS.find((one) => one.name === name);
