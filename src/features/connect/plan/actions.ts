// The actions on connectors, and their entries in the history.
import type { HostName } from '../../../model/cluster.js';
import { simpleChange, type ClusterChange } from '../../../model/history.js';
import type { ActionOfKind } from '../../../model/plan/action.js';
import type { ConnectorConfig, ConnectorTargetState } from '../model/settings.js';
import { DECLARED_BY_PLANNER, GUARDED, HARMLESS, type EffectsByKind } from '../../../model/plan/effect.js';

interface ConnectorActionFields {
  /** Writes a file to the worker's secrets. The plan has only the source of its content: a variable, a local file or another worker. */
  readonly 'connector-secret': {
    readonly file: string;
    readonly source: { readonly variable: string } | { readonly path: string } | { readonly host: HostName };
  };
  /** Validates and applies the config if it differs, sets the state, and then removes `unusedSecrets` from all workers. */
  readonly connector: {
    readonly name: string;
    readonly config: ConnectorConfig;
    readonly state: ConnectorTargetState;
    readonly unusedSecrets: readonly string[];
  };
  /** Deletes the connector, its ACLs, its secrets and its certificate. Its offsets stay. */
  readonly 'connector-remove': { readonly name: string };
  /** Deletes the secrets and the certificate of a connector from a host that is no longer a worker. */
  readonly 'connector-files-remove': { readonly name: string; readonly secrets: readonly string[] };
  /** Pauses the connector through Connect's config topic, which needs no worker. */
  readonly 'connector-halt': { readonly name: string };
}

declare module '../../../model/plan/action.js' {
  interface ActionFields extends ConnectorActionFields {}
}

export const CONNECTOR_CHANGES: { readonly [K in keyof ConnectorActionFields]: (action: ActionOfKind<K>) => readonly ClusterChange[] } = {
  'connector-secret': ({ file, host }) => simpleChange(`connector ${file.split('@')[0] ?? ''}`, 'secret written', host),
  connector: ({ name, state, diff }) => simpleChange(`connector ${name}`, diff === undefined ? state : `config changed, ${state}`),
  'connector-files-remove': ({ name, host }) => simpleChange(`connector ${name}`, 'secrets removed', host),
  'connector-remove': ({ name }) => simpleChange(`connector ${name}`, 'removed'),
  'connector-halt': ({ name }) => simpleChange(`connector ${name}`, 'paused'),
};

/** Offsets outlast every one of these, so no record is lost or skipped. */
export const CONNECTOR_EFFECTS: Pick<EffectsByKind, keyof ConnectorActionFields> = {
  'connector-secret': DECLARED_BY_PLANNER,
  connector: HARMLESS,
  'connector-halt': HARMLESS,
  'connector-files-remove': HARMLESS,
  'connector-remove': GUARDED,
};
