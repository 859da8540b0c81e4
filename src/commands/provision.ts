import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { DeployResult } from '../flows/provision/result.js';
import { DEFAULT_PROVISION_OUTPUT, formatProvisionResult, type ProvisionOutputOptions } from '../views/provision.js';
import { deployErrorLines } from '../views/quiet-findings.js';
import { BaseCommand, type CommandInput } from '../cli/base-command.js';
import {
  listAllChangesFlag,
  allowProvisionRiskFlag,
  rollingRestartOptionsOf,
  toRiskNames,
  commaSeparated,
  rollingRestartFlags,
  nonDefaultInventoryPath,
  withoutHostsFlag,
} from '../cli/flags.js';

const ROTATION_AND_REMOVAL = 'ROTATION AND REMOVAL';

const removeUser = Flags.string({
  delimiter: ',',
  multiple: true,
  multipleNonGreedy: true,
  helpValue: 'NAME,',
  helpGroup: ROTATION_AND_REMOVAL,
  summary:
    'Delete the credentials and all ACLs of these users, which are no longer in the inventory. A user that is still in it loses only its previous credential.',
});

export default class Provision extends BaseCommand<typeof Provision, DeployResult> {
  static override summary = 'Create or update the cluster to match the inventory';
  static override description =
    'Installs the software, writes the configuration, starts the metadata quorum and the brokers, creates the topics and verifies the cluster. Run it again after every edit of the inventory: only the differences are applied.';
  static override examples = [
    { command: '<%= config.bin %> <%= command.id %>', description: 'Apply inventory/fams.yaml' },
    { command: '<%= config.bin %> <%= command.id %> --plan', description: 'Preview the changes' },
    { command: '<%= config.bin %> <%= command.id %> --limit 192.168.1.2', description: 'Apply the changes to one host only' },
    { command: '<%= config.bin %> <%= command.id %> --only certificates', description: 'Load a renewed certificate, and nothing else' },
  ];
  static override flags = {
    plan: Flags.boolean({ summary: 'Show the planned changes without applying them.' }),
    'new-certificates': Flags.boolean({
      helpGroup: ROTATION_AND_REMOVAL,
      summary: 'Rotate the CA and all certificates without downtime, for example after a host is compromised (Kafka 4).',
    }),
    'new-client-ca': Flags.boolean({
      helpGroup: ROTATION_AND_REMOVAL,
      summary: 'Replace the CA that issues client certificates. Users with "certificate: true" are cut off until they get a new config.',
    }),
    'new-mirror-password': Flags.boolean({
      helpGroup: ROTATION_AND_REMOVAL,
      summary: 'Replace the passwords with which the mirror reads the primary and the standby (Kafka 4).',
    }),
    finalize: Flags.boolean({
      summary: 'After an upgrade, raise metadata.version and the other feature levels (Kafka 4). This rules out a rollback.',
    }),
    only: Flags.option({
      options: ['certificates'] as const,
      helpValue: 'certificates',
      helpGroup: ROTATION_AND_REMOVAL,
      exclusive: ['new-certificates', 'new-client-ca', 'new-mirror-password', 'finalize', 'remove-user', 'remove-connector'],
      summary: 'Only load the files in tls into the running brokers, without a restart. For a renewal hook (Kafka 4).',
    })(),
    all: listAllChangesFlag,
    allow: allowProvisionRiskFlag,
    without: withoutHostsFlag,
    'remove-user': removeUser,
    'remove-connector': Flags.string({
      helpGroup: ROTATION_AND_REMOVAL,
      ...commaSeparated,
      helpValue: 'NAME,',
      summary: 'Delete these connectors, which are no longer in the inventory. Their offsets stay.',
    }),
    ...rollingRestartFlags,
  };

  private view: ProvisionOutputOptions = DEFAULT_PROVISION_OUTPUT;

  protected override async act({ flags }: CommandInput<typeof Provision>, flow: FlowOptions): Promise<Outcome<DeployResult>> {
    this.view = { showAll: flags.all, inventory: nonDefaultInventoryPath(flags.inventory) };
    if (flags.only === 'certificates') {
      this.view = {
        ...this.view,
        healthy: `${flow.limit.length === 0 ? 'All' : 'The selected'} brokers present the certificate from tls.`,
      };
      const { provisionCertificates } = await import('../flows/provision-certificates.js');
      return provisionCertificates({ ...flow, planOnly: flags.plan });
    }
    const { provision } = await import('../flows/provision.js');
    return provision({
      ...flow,
      planOnly: flags.plan,
      finalize: flags.finalize,
      ...(flags['new-certificates'] && { caRotation: 'new' }),
      newClientCa: flags['new-client-ca'],
      newMirrorPassword: flags['new-mirror-password'],
      allow: toRiskNames(flags.allow),
      without: flags.without ?? [],
      removeUsers: flags['remove-user'] ?? [],
      removeConnectors: flags['remove-connector'] ?? [],
      ...rollingRestartOptionsOf(flags),
    });
  }

  protected override readonly errors = deployErrorLines;

  protected override show(result: DeployResult): string {
    return formatProvisionResult(result, this.view);
  }
}
