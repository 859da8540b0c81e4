// @module-tag mvn
// @module-tag openssl
// An outdated inventory or secret brings back no password, user, certificate or client CA without a confirmation. Judged with kcat.
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { sendWith } from '../support/clients/application-clients.js';
import { installLibrdkafka } from '../support/connect/mirror-pair.js';
import { BASE } from '../support/faults/faults.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';

type User = NonNullable<TestInventory['users']>[number];

const HISTORY = `${BASE}/conf/password-history`;
const RESTART = ['--allow', 'downtime', '--allow', 'quorum'];
const APP: User = { name: 'app', write: ['orders'], passwordFile: 'pki/password' };
const REPORT: User = { name: 'report', write: ['orders'] };
const ERP: User = { name: 'erp', write: ['orders'], certificate: 'CN=erp' };

const options: ClusterOptions = {
  hosts: 1,
  generation: KAFKA_4,
  inventory: { access: 'closed', streaming: false, topics: [{ name: 'orders', partitions: 1 }], tls: { clientCa: 'pki/clients.crt' } },
  deploy: 'nothing',
  timeout: 900_000,
};

describeCluster('retired access', options, ({ bed, fams, faults }) => {
  let pki: CompanyCa;
  const path = (file: string): string => join(pki.dir, file);
  const declare = (...users: readonly User[]): Promise<void> => fams.writeInventory({ users: [...users] });
  const provision = async (...flags: readonly string[]) => (await fams.succeedDespite(['host.spare'], 'provision', ...flags)).result;
  const expectQuestion = async (...flags: readonly string[]): Promise<void> =>
    expect((await fams.fail(2, 'QUESTION_UNANSWERED', 'provision', ...flags)).what).toMatch(/retired access.*Nothing was changed/);
  const writeConfig = (user: string, stem: string) =>
    fams.succeed('client-config', '--user', user, '--format', 'kcat', '--output', path(`${stem}.kcat`));
  const writes = async (stem: string): Promise<boolean> => (await sendWith(bed, 'kcat', path(`${stem}.kcat`), 'orders', 'x')).code === 0;
  const replace = async () => (await fams.run('replace', bed.address(1), ...RESTART)).result;

  beforeAll(async () => {
    pki = new CompanyCa(join(bed.home, 'pki'));
    pki.issueClient('erp', '/CN=erp');
    pki.write('clients.crt', pki.read('root.crt'));
    pki.write('password', 'first-password\n');
    await Promise.all([installLibrdkafka(bed), declare(APP, REPORT, ERP)]);
    await provision();
    for (const user of ['report', 'erp']) await writeConfig(user, user);
  }, 900_000);

  it('sets a new password without a question, and stores the one that an earlier release has set', async () => {
    await faults.run(1, ['rm', HISTORY]);
    pki.write('password', 'second-password\n');
    expect((await provision()).warnings).toMatchObject([{ kind: 'removes-access', needsConfirmation: false }]);
    await writeConfig('app', 'second');
    expect(await faults.run(1, ['sh', '-c', 'stat -c %a "$1" && cat "$1"', 'sh', HISTORY])).toMatch(
      /^600\n(app SCRAM-SHA-512 8192 \S+ \S+\n?){2}$/,
    );
  });

  it('keeps the password if its file is stale, encrypted, or has gained a blank line', async () => {
    pki.write('password', 'first-password\n');
    await expectQuestion();
    expect((await replace()).notes).toContainEqual(expect.stringMatching(/not applied.*earlier password/));
    pki.write('password', '$ANSIBLE_VAULT;1.1;AES256\n6338\n');
    expect((await provision()).notes).toContainEqual(expect.stringContaining('still encrypted with ansible-vault'));
    pki.write('password', 'second-password \n\n');
    expect((await provision()).changes).toBe(0);
    await writeConfig('app', 'trimmed');
    expect([await writes('second'), await writes('trimmed')]).toEqual([true, true]);
  });

  it('asks before it starts a stopped cluster, and not for the password that it has brought back', async () => {
    pki.write('password', 'first-password\n');
    await provision('--yes');
    expect(await writes('second')).toBe(false);
    await fams.succeed('stop', '--allow', 'downtime');
    pki.write('password', 'second-password\n');
    await expectQuestion();
    pki.write('password', 'first-password\n');
    await provision();
  });

  it('reports a deleted user as drift until it is revoked, and then keeps it out', async () => {
    await fams.succeed('backup', path('backup'));
    await declare(APP, ERP);
    expect((await fams.exitWith(10, 'plan', '--exit-code')).result).toMatchObject({ changes: 1 });
    await provision();
    expect(await writes('report')).toBe(false);
    await fams.succeed('plan', '--exit-code');
    await provision('--remove-user', 'report');
    await fams.succeed('plan', '--exit-code');
    const { access, notes } = (await fams.succeed('restore', path('backup'), '--acls', '--topics', 'orders', '--as', 'copy', '--yes'))
      .result;
    expect([access.acls, notes]).toEqual([[], expect.arrayContaining([expect.stringContaining('User:report are not restored')])]);
    await declare(APP, REPORT, ERP);
    await expectQuestion();
    expect(await writes('report')).toBe(false);
  });

  it('keeps a shut-out subject out', async () => {
    await declare(APP, { ...ERP, certificate: 'postalCode=1,CN=erp' });
    await provision('--remove-user', 'erp');
    await declare(APP, ERP);
    await expectQuestion();
    expect(await writes('erp')).toBe(false);
    await declare(APP, { ...ERP, certificate: 'postalCode=1,CN=erp' });
  });

  it('writes no config for a certificate with another string type, and prints the subject that works', async () => {
    pki.write('config', '[req]\ndistinguished_name=dn\nstring_mask=default\n[dn]\n');
    pki.issueClient('erp', '/CN=erp/postalCode=1', ['-config', 'config']);
    const { todo } = await fams.fail(5, 'CERTIFICATE_REFUSED', 'client-config', '--user', 'erp', '--output', path('erp.properties'));
    await declare(APP, { ...ERP, certificate: /certificate: '(.*)'/.exec(todo.join())?.[1] ?? '' });
    await provision('--remove-user', 'erp');
    await writeConfig('erp', 'erp');
    await fams.succeed('client-config', '--user', 'erp', '--output', path('erp.properties'));
    expect([await writes('erp'), pki.read('erp.properties').includes(pki.dir)]).toEqual([true, false]);
  });

  it('names a dropped client CA before the change, and asks before it returns', async () => {
    pki.write('clients.crt', 'no certificate');
    expect((await fams.fail(5, 'CERTIFICATE_REFUSED', 'plan')).where.line).toBeGreaterThan(1);
    pki.write('clients.crt', pki.read('intermediate.crt'));
    const { actions, warnings } = (await fams.succeed('plan')).result;
    expect(actions.find(({ kind }) => kind === 'file')?.summary).toMatch(/trust the client CA intermediate; stop trusting .* Root$/);
    expect([JSON.stringify(actions).includes('BEGIN'), warnings?.at(-1)?.text]).toEqual([false, expect.stringContaining('CA Root')]);
    await provision(...RESTART);
    expect([(await provision()).changes, await writes('erp')]).toEqual([0, true]);
    pki.write('clients.crt', pki.read('intermediate.crt') + pki.read('root.crt'));
    await expectQuestion(...RESTART);
    const { changes, notes } = await replace();
    expect([changes, notes.join()]).toEqual([0, expect.stringContaining('removed CA Root')]);
  });

  it('suggests no change of the ACLs if a newer release has changed the cluster', async () => {
    await faults.run(1, ['sh', '-c', 'echo 99.0.0 >"$1"', 'sh', `${BASE}/conf/release`]);
    await declare({ ...APP, write: [], read: ['orders'] }, ERP);
    const { checks } = (await fams.exitWith(3, 'verify', '--only', 'kafka.users')).result;
    const finding = checks.find(({ target }) => target === 'user app');
    expect([finding?.commands, finding?.fix]).toEqual([[], expect.stringContaining('99.0.0')]);
  });
});
