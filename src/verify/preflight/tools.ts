import { check, facts, crit, ok } from '../../model/checks/check.js';
import { evaluateEachHost } from './hosts.js';

export const hostTools = check({
  id: 'host.tools',
  title: 'Required commands are installed',
  phase: 'before',
  needs: { facts },
  explain: 'The host scripts run in /bin/sh and use coreutils (or busybox), tar and gzip. They need no other tools and no root access.',
  judge: ({ facts }, resolved) =>
    evaluateEachHost(facts, resolved, ({ host, missingTools }) => {
      if (missingTools.length === 0) return [ok(host, 0, 'all required commands are installed')];
      const fix = `Install coreutils, tar and gzip on ${host}.`;
      return [crit(host, missingTools.length, `required commands are missing: ${missingTools.join(', ')}`, fix)];
    }),
});
