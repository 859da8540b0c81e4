// The title of an alert about the monitor's own jobs.
import { expect, it } from 'vitest';
import { titleOf } from '../../../src/features/monitor/model/message.js';
import { ownProblem, type Notice } from '../../../src/features/monitor/model/state.js';

it('says that the backup has failed, and does not make it the cause of an outage', () => {
  const problem = ownProblem({
    cluster: 'shop',
    severity: 'warning',
    check: 'monitor.backup',
    target: '/backups',
    message: '',
    remedy: '',
  });
  const notice: Notice = { id: 'a', event: 'alert', severity: 'warning', since: 0, resolvedAt: null, problems: [problem] };
  expect(titleOf({ cluster: 'shop', headlines: { shop: 'application web is down.' }, notices: [notice] })).toBe(
    '[fams-ops] WARNING shop: application web is down. The backup is not up to date: /backups (monitor.backup)',
  );
});
