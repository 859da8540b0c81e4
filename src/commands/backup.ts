import { Args, Flags } from '@oclif/core';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { allowDataLossFlag, commaSeparated, excludedTopicsFlag, externalClusterFlags, topicPatternsFlag } from '../cli/flags.js';
import type { BackupOptions } from '../features/backup/flows/backup.js';
import type { BackupResult } from '../features/backup/flows/backup/summary.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { backupProblemLines, formatBackupResult } from '../features/backup/views/backup.js';

export default class Backup extends BaseCommand<typeof Backup, BackupResult> {
  static override summary = 'Back up topics, group offsets and ACLs while the cluster runs';
  static override description =
    'Saves committed records, topic configs, consumer group offsets, the totals of the example streaming job, ACLs and quotas to a local directory. Each further run adds only what is new, and fetches missing files again. Exits with 3 if something could not be saved.';
  static override examples = [
    example('/backups/shop --keep 30d', 'Back up all topics, and keep deleted records for 30 days'),
    example('/backups/shop --check', 'Verify the files; needs no cluster'),
    example('./move --bootstrap-server old:9092', 'Back up a cluster that fams-ops does not manage'),
  ];
  static override args = { dir: Args.string({ required: true, description: 'Directory of the backup. It is created if necessary.' }) };
  static override flags = {
    topics: topicPatternsFlag,
    exclude: excludedTopicsFlag,
    keep: Flags.string({
      helpValue: 'DURATION',
      summary: 'Prune the records that Kafka deleted longer ago than this, such as 30d. What Kafka still has is never pruned.',
    }),
    forget: Flags.string({
      ...commaSeparated,
      helpValue: 'TOPIC,',
      summary: 'Permanently remove the saved copies of these topics, and save only what Kafka has now.',
    }),
    confirm: Flags.string({
      dependsOn: ['forget'],
      helpValue: 'NAME',
      summary: 'Repeat the value of --forget instead of being prompted for it.',
    }),
    check: Flags.boolean({
      exclusive: ['topics', 'exclude', 'keep', 'forget', 'check-every', 'allow', 'bootstrap-server', 'metrics-file'],
      summary: 'Only verify the files in the directory, and list its copies.',
    }),
    'check-every': Flags.string({
      helpValue: 'DURATION',
      summary: 'First verify all checksums if that was last done this long ago, such as 7d, and fetch damaged files again.',
    }),
    allow: allowDataLossFlag('Accept the loss of files that cannot be fetched again.'),
    ...externalClusterFlags('Read this cluster instead of the one in the inventory'),
    'metrics-file': Flags.string({ helpValue: 'FILE', summary: 'After a complete backup, write its time to this file for Prometheus.' }),
  };

  protected override async act({ flags, args }: CommandInput<typeof Backup>, flow: FlowOptions): Promise<Outcome<BackupResult>> {
    const { backup, checkBackup, parseBackupDuration } = await import('../features/backup/flows/backup.js');
    if (flags.check) return checkBackup(args.dir, flow);
    const { 'bootstrap-server': bootstrapServer, 'command-config': commandConfig = null, zookeeper = null } = flags;
    const options: BackupOptions = {
      ...flow,
      dir: args.dir,
      topics: flags.topics ?? [],
      keepMs: flags.keep === undefined ? null : parseBackupDuration('--keep', flags.keep),
      exclude: flags.exclude ?? [],
      forget: [...new Set(flags.forget)],
      confirm: flags.confirm ?? null,
      checkEveryMs: flags['check-every'] === undefined ? null : parseBackupDuration('--check-every', flags['check-every']),
      allowDataLoss: flags.allow !== undefined,
      external: bootstrapServer === undefined ? null : { bootstrapServer, commandConfig, zookeeper },
      metricsFile: flags['metrics-file'] ?? null,
    };
    const { BACKUP_FEATURES } = await import('../registry/backup.js');
    return backup(options, BACKUP_FEATURES);
  }

  protected override readonly errors = backupProblemLines;

  protected override readonly show = formatBackupResult;
}
