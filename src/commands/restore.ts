import { Args, Flags } from '@oclif/core';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';
import { allowDataLossFlag, commaSeparated, excludedTopicsFlag, topicPatternsFlag } from '../cli/flags.js';
import type { RestoreOptions, RestoreResult } from '../features/backup/flows/restore.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { restorePlanLines, restoreResultLines } from '../features/backup/views/restore.js';

export default class Restore extends BaseCommand<typeof Restore, RestoreResult> {
  static override summary = 'Restore topics, group offsets and checkpoints from a backup';
  static override description =
    'Shows its plan and asks, creates missing topics, writes each partition in order, and reads the records back. Refuses a topic that has other records. Run it again to continue after an interruption or a newer backup.';
  static override examples = [
    example('/backups/shop', 'Restore all topics'),
    example('/backups/shop --topics orders', 'Recover a deleted topic'),
    example("/backups/shop --topics orders --as orders-restored --until '2026-12-24 09:00'", 'Restore one topic to a point in time'),
    example('/backups/shop --applications totals', 'Recover the state of an application after its host was lost'),
  ];
  static override args = { dir: Args.string({ required: true, description: 'Directory of the backup.' }) };
  static override flags = {
    topics: topicPatternsFlag,
    exclude: excludedTopicsFlag,
    applications: Flags.string({
      ...commaSeparated,
      helpValue: 'NAME,',
      exclusive: ['as', 'staging'],
      summary: 'Replace the checkpoints of these applications with the saved ones. Restores no topic unless --topics names it.',
    }),
    copy: Flags.string({ helpValue: 'ID', summary: 'Restore this copy of a topic. "backup --check" lists the copies.' }),
    as: Flags.string({ helpValue: 'NAME', summary: 'Restore the one selected topic under this name, without group offsets or retention.' }),
    until: Flags.string({ helpValue: 'TIME', summary: 'In each partition, stop before the first record that is newer than this.' }),
    staging: Flags.boolean({
      summary: 'Restore only the records, and leave retention and compaction off. For each round of a migration but the last.',
    }),
    acls: Flags.boolean({ summary: 'Also restore the ACLs and quotas that the inventory does not manage.' }),
    allow: allowDataLossFlag("Go on if files of the backup are missing, or a program's state would not fit the restored records."),
    plan: Flags.boolean({ summary: 'Show the plan without applying it.' }),
  };

  protected override async act({ flags, args }: CommandInput<typeof Restore>, flow: FlowOptions): Promise<Outcome<RestoreResult>> {
    const { restore, parseUntil } = await import('../features/backup/flows/restore.js');
    const options: RestoreOptions = {
      ...flow,
      dir: args.dir,
      topics: flags.topics ?? [],
      applications: flags.applications ?? [],
      as: flags.as ?? null,
      until: flags.until === undefined ? null : parseUntil(flags.until),
      staging: flags.staging,
      acls: flags.acls,
      exclude: flags.exclude ?? [],
      copy: flags.copy ?? null,
      allowDataLoss: flags.allow !== undefined,
      planOnly: flags.plan,
      showPlan: (plan) => {
        for (const text of restorePlanLines(plan)) flow.sink({ kind: 'note', text });
      },
    };
    const { BACKUP_FEATURES } = await import('../registry/backup.js');
    return restore(options, BACKUP_FEATURES);
  }

  protected override show(result: RestoreResult): string {
    return (result.applied ? restoreResultLines(result) : restorePlanLines(result)).join('\n');
  }
}
