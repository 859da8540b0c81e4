// The application's part of the inventory.
export const APPLICATION = 'totals';
export const COMPONENT = `app-${APPLICATION}`;
export const SCRIPT_FILE = 'jobs/totals.py';
export const TOTALS_TOPIC = 'totals';
export const APPLICATION_USER = 'etl';
/** systemd starts the services of the first at boot, and cron those of the second. */
export const APPLICATION_HOSTS = [1, 3] as const;

export interface DesiredApplication {
  /** It has the checkpoint. */
  readonly host: number;
  /** The script writes it into each record. */
  readonly version: number;
  /** The script fails at its first record. */
  readonly isBroken: boolean;
}

export const applicationEntry = (host: string, source: string): object => ({
  name: APPLICATION,
  file: SCRIPT_FILE,
  args: [source, TOTALS_TOPIC],
  user: APPLICATION_USER,
  host,
  cores: 1,
  memory: '512m',
});

export const isAboutApplication = ({ target }: { readonly target: string }): boolean => target.includes('/app-');
