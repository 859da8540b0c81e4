import * as Flags from '@oclif/core/flags';
import { currentProgram } from '../../cli/program.js';
import type { MonitorResult } from '../../features/monitor/flows/output.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { formatTable } from '../../views/terminal/table.js';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { AppError } from '../../errors/app-error.js';

export default class Monitor extends BaseCommand<typeof Monitor, MonitorResult> {
  static override summary = 'Send alerts and schedule backups, or write files for Prometheus';
  static override description =
    '"fams-ops monitor install" needs no other server. With --output, this command writes configuration files for Prometheus, Grafana, Nagios, Icinga, systemd and cron. With metrics in the inventory, it adds a scrape configuration, alerts and a dashboard for the exporters. Run it on the machine that will monitor the cluster, because the files contain local paths and the current user name.';
  static override examples = [
    example('--output monitoring', 'Write all files to a directory'),
    example('--output monitoring --metrics /var/lib/node_exporter/fams.prom', 'Set the path for the textfile collector'),
    example('--output monitoring --backup /backups/kafka', 'Also schedule an hourly backup'),
  ];
  static override flags = {
    output: Flags.string({ char: 'o', helpValue: 'DIR', summary: 'Output directory.' }),
    metrics: Flags.string({
      default: '/var/lib/prometheus/node-exporter/fams-ops.prom',
      helpValue: 'FILE',
      summary: "Metrics file, in the directory of node_exporter's textfile collector.",
    }),
    backup: Flags.string({
      helpValue: 'DIR',
      summary: 'Also write an hourly timer that backs up to this directory, and an alert for an old backup.',
    }),
  };

  protected override async act({ flags }: CommandInput<typeof Monitor>, flow: FlowOptions): Promise<Outcome<MonitorResult>> {
    if (flags.output === undefined)
      throw new AppError('USAGE', 'The command needs a subcommand or --output.', {
        todo: [
          'For alerts and scheduled backups, add monitor: to the inventory and run "fams-ops monitor install".',
          'For Prometheus, Nagios or Icinga, run "fams-ops monitor --output DIR".',
        ],
      });
    const { monitor } = await import('../../features/monitor/flows/output.js');
    const { node, script: program } = currentProgram();
    return monitor({ ...flow, output: flags.output, metrics: flags.metrics, backup: flags.backup, node, program });
  }

  protected override show({ output, files }: MonitorResult): string {
    return [`Wrote these files to ${output}:`, formatTable(files.map(({ name, use }) => [`  ${name}`, use]))].join('\n');
  }
}
