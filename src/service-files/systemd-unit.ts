// The systemd user unit that starts a supervisor, including at boot.
import { basename } from 'node:path/posix';
import type { ComponentName } from '../model/cluster.js';
import type { PlannedFile } from '../model/component.js';
import { fillTemplate } from './formats/placeholders.js';
import type { HostDirs } from './paths.js';
import { readTemplate } from './formats/templates.js';

/** The unit file is written to every host, but used only where systemd lingering is enabled for the user. */
export function systemdUnitFile(component: ComponentName, { base, bin }: HostDirs, stopMs: number): PlannedFile {
  const cluster = basename(base);
  const text = fillTemplate(readTemplate('service/unit.service'), {
    component,
    cluster,
    supervisor: unitArg(`${bin}/supervise.sh`),
    base: unitArg(base),
    stopSeconds: String(Math.ceil(stopMs / 1000)),
  });
  return { path: `${bin}/fams-ops-${cluster}-${component}.service`, text, mode: 0o644 };
}

/** Quotes a command argument for a unit file, where quotes, backslashes, `%` and `$` are special. */
const unitArg = (arg: string): string =>
  `"${arg.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('%', '%%').replaceAll('$', '$$$$')}"`;
