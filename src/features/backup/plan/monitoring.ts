// The files and placeholders of the backup timer, cron job and alert. Each file format has its own quoting rules for the directory.
import { resolve } from 'node:path';
import { AppError } from '../../../errors/app-error.js';

/** Line-based formats cannot represent these. */
const UNPRINTABLE = /[\p{Cc}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}]/u;

const BACKUP_FILES = [
  ['prometheus-backup-rules.yaml', 'add it to rule_files in prometheus.yml'],
  ['fams-ops-backup.service', 'copy it to /etc/systemd/system/'],
  ['fams-ops-backup.timer', 'copy it to the same directory, then run: systemctl enable --now fams-ops-backup.timer'],
  ['fams-ops-backup.cron', 'or, without systemd, copy it to /etc/cron.d/fams-ops-backup'],
] as const;

/** @param metrics absolute path of the metrics file of `verify` @throws AppError USAGE */
export const backupMonitoring = ({ backup }: { readonly backup?: string | undefined }, metrics: string) =>
  backup === undefined ? { files: [], placeholders: {} } : { files: BACKUP_FILES, placeholders: backupPlaceholders(backup, metrics) };

export function backupPlaceholders(dir: string, metrics: string): Readonly<Record<string, string>> {
  const absolute = resolve(dir);
  if (dir === '' || UNPRINTABLE.test(absolute))
    throw new AppError('USAGE', `The backup directory ${dir === '' ? 'is empty' : 'contains a control character'}.`, {
      todo: ['Give --backup the path of a directory, such as /backups/kafka.'],
    });
  return {
    backupMetrics: `${metrics.replace(/\.prom$/, '')}-backup.prom`,
    systemdBackupDir: quoteForSystemd(absolute),
    cronBackupDir: quoteForCron(absolute),
    annotationBackupDir: quoteForAnnotation(absolute),
  };
}

/** systemd expands specifiers (%) and variables ($) even inside quotes. */
const quoteForSystemd = (text: string): string => `"${text.replace(/["\\]/g, '\\$&').replace(/[%$]/g, '$&$&')}"`;

/** cron ends the command at an unescaped %. Implementations differ on two backslashes in a row, so empty quotes follow each one. */
const CRON_ESCAPES: Readonly<Record<string, string>> = { "'": "'\\''", '%': '\\%', '\\': "\\''" };

const quoteForCron = (text: string): string => `'${text.replace(/['%\\]/g, (char) => CRON_ESCAPES[char] ?? char)}'`;

/** For a single-quoted YAML scalar. Prometheus evaluates annotations as Go templates, so the text becomes a string literal. */
const quoteForAnnotation = (text: string): string => `{{ ${JSON.stringify(text)} }}`.replaceAll("'", "''");
