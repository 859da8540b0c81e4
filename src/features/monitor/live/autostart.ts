// Has the systemd user manager or cron keep the monitor running. Neither needs root.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { homedir, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { AppError } from '../../../errors/app-error.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import { fillTemplate, readTemplate } from '../../../service-files/formats/templates.js';
import { unitArg } from '../../../service-files/jvm-service.js';
import type { MonitorFiles } from './files.js';

export type StartedBy = 'systemd' | 'cron';

const COMMAND_MS = 60_000;

const REASONS: Readonly<Record<string, string>> = { idle: 'no cron daemon is running', refused: 'this user may not have a crontab' };

export class Autostart {
  private readonly files: MonitorFiles;
  readonly unit: string;
  private readonly unitFile: string;
  private readonly marker: string;

  constructor(files: MonitorFiles) {
    this.files = files;
    this.unit = `fams-ops-monitor-${files.name}.service`;
    this.unitFile = join(homedir(), '.config/systemd/user', this.unit);
    this.marker = ` # fams-ops monitor ${files.name}`;
  }

  /** @throws AppError HOST_UNFIT if nothing would start it after a reboot */
  async choose(): Promise<StartedBy> {
    let way = await this.shell('boot_way; echo "$way"');
    if (way !== 'systemd' && way !== 'cron') way = await this.shell('loginctl --no-ask-password enable-linger >&2; boot_way; echo "$way"');
    if (way === 'systemd' || way === 'cron') return way;
    throw new AppError(
      'HOST_UNFIT',
      `Nothing would start the monitor after a reboot: this user has no lingering systemd manager, and ${REASONS[way] ?? 'cron is not available'}.`,
      {
        todo: [
          `Run "sudo loginctl enable-linger ${userInfo().username}", or install and start cron.`,
          'In a container or on macOS, have your own supervisor run "fams-ops monitor run".',
        ],
      },
    );
  }

  /** What would start it now; null if nothing would. */
  async current(): Promise<StartedBy | null> {
    if (existsSync(this.unitFile) && (await this.shell('lingers && manager && manage is-enabled "$1"; :', [this.unit])) === 'enabled')
      return 'systemd';
    return (await this.shell('read_crontab; [ "$cron" != cron ] || printf %s "$table"')).includes(this.marker) ? 'cron' : null;
  }

  async enable(way: StartedBy): Promise<void> {
    const script = this.files.path('start.sh');
    if (way === 'systemd') {
      await mkdir(dirname(this.unitFile), { recursive: true });
      await writeFile(
        this.unitFile,
        fillTemplate(readTemplate('monitor/monitor.service'), { name: this.files.name, script: unitArg(script) }),
      );
      await this.shell('manager && manage daemon-reload && manage enable "$1" && manage restart "$1"', [this.unit]);
      await this.setCronLines([]);
    } else {
      await this.setCronLines(['@reboot', '* * * * *'].map((when) => `${when} /bin/sh ${quoteShellArg(script)} cron${this.marker}`));
      await this.removeUnit();
      spawn('/bin/sh', [script, 'cron'], { detached: true, stdio: 'ignore' }).unref();
    }
  }

  async disable(): Promise<void> {
    await this.removeUnit();
    await this.setCronLines([]);
  }

  private async removeUnit(): Promise<void> {
    if (!existsSync(this.unitFile)) return;
    await this.shell('! manager || manage disable --now "$1"', [this.unit]);
    for (const path of [join(dirname(this.unitFile), 'default.target.wants', this.unit), this.unitFile]) await rm(path, { force: true });
    await this.shell('! manager || manage daemon-reload');
  }

  /** The user's own lines stay as they are, in any encoding. */
  private async setCronLines(lines: readonly string[]): Promise<void> {
    const script = `read_crontab; marker=$1; shift
      case $cron in cron | idle) ;; *) exit $# ;; esac
      case $#$table in *"$marker"*) ;; 0*) exit 0 ;; esac
      { printf %s "$table" | LC_ALL=C grep -avF "$marker"; for line; do printf '%s\\n' "$line"; done; } | "$crontab" -`;
    await this.shell(script, [this.marker, ...lines]);
  }

  /** With the functions by which the hosts start their services. */
  private async shell(commands: string, args: readonly string[] = []): Promise<string> {
    const script = `base=$1; shift\n${readTemplate('scripts/boot-ways.sh')}\n${commands}`;
    const { failed, stdout, stderr } = await execa('/bin/sh', ['-c', script, 'sh', this.files.dir, ...args], {
      reject: false,
      stdin: 'ignore',
      timeout: COMMAND_MS,
    });
    if (!failed) return stdout;
    throw new AppError('COMMAND_FAILED', `Cannot change the crontab or the user's systemd units: ${stderr.trim() || 'no answer'}`, {
      todo: ['Check that "crontab -l" or "systemctl --user status" works, then run the same command again.'],
    });
  }
}
