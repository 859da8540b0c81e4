import * as Flags from '@oclif/core/flags';
import { AppError } from '../errors/app-error.js';
import type { ClientConfigOutput } from '../flows/client-config.js';
import { CLIENT_FORMATS, isJsonFormat } from '../flows/client-config/formats.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { clientConfigText } from '../views/client-config.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class ClientConfig extends BaseCommand<typeof ClientConfig, ClientConfigOutput> {
  static override summary = 'Print client configuration, or write it with credentials';
  static override description =
    'With --user, writes the client configuration of a user in the inventory to a file that only you can read. Unless the inventory supplies the credential, it generates a password or issues a client certificate. That password or key is not stored anywhere else.';
  static override examples = [
    example('', 'Print the properties for producers and consumers'),
    example('--user shop --format python', 'Write a Python client config with credentials for user "shop" (Kafka 4)'),
    example('--user shop --format librdkafka', 'Write the file for FAMS_OPS_KAFKA_CONFIG, to run a consumer on this machine'),
    example('--user etl --format spark', 'Write the file for FAMS_OPS_KAFKA_OPTIONS, to run a Spark script on this machine'),
  ];
  static override flags = {
    user: Flags.string({ helpValue: 'NAME', summary: 'Inventory user that the application authenticates as.' }),
    format: Flags.string({
      options: [...CLIENT_FORMATS],
      helpValue: CLIENT_FORMATS.join('|'),
      summary: 'Client to write the configuration for. Requires --user, except for librdkafka and spark on an open cluster. Default: java.',
    }),
    output: Flags.string({
      char: 'o',
      helpValue: 'FILE',
      summary: 'File to write. Default: a file named after the user or the cluster, in the current directory.',
    }),
    'new-password': Flags.boolean({ dependsOn: ['user'], summary: "Replace the user's existing password." }),
    'keep-password': Flags.boolean({
      dependsOn: ['user'],
      exclusive: ['new-password'],
      summary: 'Update the brokers and CA certificates in an existing config file, and keep its password.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof ClientConfig>, flow: FlowOptions): Promise<Outcome<ClientConfigOutput>> {
    const { clientConfig } = await import('../flows/client-config.js');
    const { user = null, output = null, 'new-password': newPassword } = flags;
    const format = CLIENT_FORMATS.find((name) => name === flags.format) ?? 'java';
    if (user === null && !isJsonFormat(format) && (flags.format !== undefined || output !== null))
      throw new AppError('USAGE', `${flags.format === undefined ? '--output' : `--format ${format}`} requires --user.`, {
        todo: [
          'Add --user NAME. For a cluster without users, such as Kafka 0.8, omit the flag to print the settings that all clients share.',
        ],
      });
    return clientConfig({ ...flow, user, format, output, newPassword, keepPassword: flags['keep-password'] });
  }

  protected override readonly show = clientConfigText;
}
