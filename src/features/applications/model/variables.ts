// The variables that every application gets, and that its `args` and `env` may refer to. Variables.java expands them.

export const KAFKA_4_VARIABLES = [
  'FAMS_OPS_KAFKA_SHARE_PROPERTIES',
  'FAMS_OPS_KAFKA_CA_FILE',
  'FAMS_OPS_KAFKA_CERT_FILE',
  'FAMS_OPS_KAFKA_KEY_FILE',
] as const;

export const APPLICATION_VARIABLES = [
  'FAMS_OPS_APPLICATION',
  'FAMS_OPS_CHECKPOINT',
  'FAMS_OPS_KAFKA_BROKERS',
  'FAMS_OPS_KAFKA_CONFIG',
  'FAMS_OPS_KAFKA_OPTIONS',
  'FAMS_OPS_KAFKA_PROPERTIES',
  'FAMS_OPS_KAFKA_SPRING',
  ...KAFKA_4_VARIABLES,
] as const;

export type ApplicationVariable = (typeof APPLICATION_VARIABLES)[number];

/** The names in each `${FAMS_OPS_...}`, known or not. */
export const referencesIn = (text: string): readonly string[] =>
  [...text.matchAll(/\$\{(FAMS_OPS_\w+)\}/g)].flatMap(([, name]) => name ?? []);
