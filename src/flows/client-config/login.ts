// The part of client-config that depends on the user's kind of credential.
import { AppError } from '../../errors/app-error.js';
import type { ClientLogin } from '../../model/acls.js';
import type { HostName, KafkaUser } from '../../model/cluster.js';
import type { KafkaAdmin, UserAdmin } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { ClusterObservation } from '../../run/observe.js';
import type { FlowOptions } from '../../run/options.js';
import type { ClientSettings } from './formats.js';

export interface LoginOptions extends FlowOptions {
  /** Replace the password if the user already has one. */
  readonly newPassword: boolean;
  /** Update the brokers and CA certificates in an existing config file, with the password that it contains. */
  readonly keepPassword?: boolean;
}

export interface LoginRequest {
  readonly user: KafkaUser;
  /** The absolute path of the config file. */
  readonly path: string;
  readonly observation: ClusterObservation;
  /** The hosts of the registered brokers. */
  readonly brokers: readonly HostName[];
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
  readonly users: UserAdmin;
  readonly options: LoginOptions;
}

export interface PreparedLogin {
  readonly login: ClientSettings['login'];
  /** Null if the secret is not on this machine. */
  readonly test: ClientLogin | null;
  /** The step that the user must take before the config works. */
  readonly todo?: string;
  /** Set if an existing config is worth more than the new one. */
  readonly keepsExistingFile?: true;
  /** Whether `change` makes a password stop working. */
  readonly replaced?: boolean;
  /** Whether an earlier certificate with the same subject is still valid. */
  readonly isRenewal?: boolean;
  /** Runs under the cluster lock, before the files are put in place. */
  readonly change?: { readonly what: string; readonly apply: () => Promise<void> };
}

export const notReady = (name: string, reason: string): AppError =>
  new AppError('NOT_READY', `Cannot write a client config for ${name}: ${reason}.`, {
    todo: ['Run "fams-ops provision", then try again.'],
  });
