import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import { AppError } from '../errors/app-error.js';
import type { InitResult } from '../flows/init.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { withInventoryFlag } from '../views/verdict.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { excludedTopicsFlag, externalClusterFlags, kafkaVersionFlag, nonDefaultInventoryPath, topicPatternsFlag } from '../cli/flags.js';
import { initText } from '../views/init.js';

export default class Init extends BaseCommand<typeof Init, InitResult> {
  static override summary = 'Create an inventory file for your hosts';
  static override examples = [
    example('--kafka 4 192.168.1.{1,2,3}', 'Kafka 4 with TLS and ACLs, and the example Spark job'),
    example('--kafka 4 --no-streaming 192.168.1.{1,2,3}', 'Kafka 4 alone'),
    example('--bootstrap-server old:9092 192.168.1.{1,2,3}', 'Kafka 4 with the topics and users of a running cluster'),
    example('192.168.1.{1,2,3}', 'Kafka 0.8.2.1, without encryption or authentication'),
  ];
  static override strict = false;
  static override usage = 'ADDRESS... [FLAGS]';
  static override args = {
    address: Args.string({ description: '[user@]address[:port] of each host. Lists (a,b) and ranges (192.168.1.1-3) are accepted.' }),
  };
  static override flags = {
    name: Flags.string({ default: 'fams', helpValue: 'NAME', summary: 'Cluster name.' }),
    kafka: kafkaVersionFlag,
    streaming: Flags.boolean({
      allowNo: true,
      summary: 'Include Spark and the example job, which is the default without --bootstrap-server. With --no-streaming, run Kafka alone.',
    }),
    ...externalClusterFlags('Declare the topics, ACLs and quotas of this cluster, for Kafka 4'),
    topics: topicPatternsFlag,
    exclude: excludedTopicsFlag,
  };

  protected override async act({ flags, argv }: CommandInput<typeof Init>, flow: FlowOptions): Promise<Outcome<InitResult>> {
    if (argv.length === 0)
      throw new AppError('USAGE', 'No host addresses given.', {
        todo: ['Pass the address of each host, for example: fams-ops init --kafka 4 192.168.1.{1,2,3}'],
      });
    const {
      'bootstrap-server': bootstrapServer,
      'command-config': commandConfig = null,
      zookeeper = null,
      topics = [],
      exclude = [],
    } = flags;
    if (bootstrapServer === undefined && topics.length + exclude.length > 0)
      throw new AppError('USAGE', '--topics and --exclude select topics of an existing cluster.', {
        todo: ['Add --bootstrap-server HOST:PORT.'],
      });
    if (bootstrapServer === undefined) return (await import('../flows/init.js')).init(argv, flow.inventory, flags);
    const { initFromCluster } = await import('../flows/init/from-cluster.js');
    return initFromCluster(argv, flags, { bootstrapServer, commandConfig, zookeeper, topics, exclude }, flow);
  }

  protected override show(result: InitResult): string {
    return `${initText(result)}\nNext: ${withInventoryFlag('fams-ops check', nonDefaultInventoryPath(result.path))}`;
  }
}
