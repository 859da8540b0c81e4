// What the title of an alert calls the cause.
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

it.each([
  [false, 'Problem'],
  [true, 'Cause'],
])('calls a finding without consequences the cause only if it is urgent: %s', (isUrgent, word) => {
  const finding = { cluster: 'shop', severity: 'warning', check: 'kafka.throttle', target: 'cluster', message: '', remedy: '' } as const;
  const problems = [{ ...ownProblem(finding), isUrgent }];
  const notice: Notice = { id: 'a', event: 'alert', severity: 'warning', since: 0, resolvedAt: null, problems };
  expect(titleOf({ cluster: 'shop', headlines: { shop: 'writes to orders fail.' }, notices: [notice] })).toBe(
    `[fams-ops] WARNING shop: writes to orders fail. ${word}: cluster (kafka.throttle)`,
  );
});
