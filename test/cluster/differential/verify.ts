// Compares `verify` with kafka-transactions.sh, kafka-configs.sh, kafka-acls.sh and kafka-log-dirs.sh, and runs its remedies.
import { beforeAll, describe, expect, it } from 'vitest';
import type { VerifyResult } from '../../../src/flows/verify.js';
import type { CheckReport } from '../../../src/model/check.js';
import { describeRun, type CliRun } from '../../support/bed/fams.js';
import { HOSTS } from '../commands/generations.js';
import { parseTable } from '../commands/kafka-tools.js';
import { DEADLINE_MS, type SharedCluster } from '../commands/shared-cluster.js';
import { acls, brokerOverrides, logDirs, scramUsers, transactions, type Acl } from './kafka-tool-output.js';
import { SCRAM_ANCHOR } from '../../../src/model/queries/scram-placeholders.js';

const CAUSED_BY_WORKLOAD = ['kafka.dynamic-config', 'kafka.transactions', 'kafka.users'];
/** fams-ops sets this dynamic config itself. */
const OWN_CONFIG = 'min.insync.replicas';
const SECOND_LOG_DIR = '/home/fams/kafka-logs-2';

const hasRemedy = ({ fix }: CheckReport): boolean => /\bbin\/kafka-/.test(fix);
const aclText = (acl: Acl): string => Object.values(acl).join(' ');

/** @param managedAcls returns the ACLs that existed before the workload */
export function describeVerify(cluster: () => SharedCluster, managedAcls: () => readonly Acl[]): void {
  describe('verify', () => {
    let verified: CliRun<VerifyResult>;
    beforeAll(async () => {
      await cluster().writeInventory({ verify: { 'kafka.transactions': { warnSeconds: 1 } } });
      verified = await cluster().fams.run('verify', '--fast', '--only', 'kafka');
    });

    const findings = (check: string): readonly CheckReport[] => verified.result.checks.filter(({ id }) => id === check);
    const openTransactions = async (): Promise<readonly string[]> =>
      (await transactions(cluster().tools)).filter(({ state }) => state === 'Ongoing').map(({ id }) => id);
    const unmanagedAcls = async (): Promise<readonly Acl[]> =>
      (await acls(cluster().tools)).filter((acl) => !managedAcls().map(aclText).includes(aclText(acl)));

    /** Returns each dynamic config with the target of its expected finding. */
    async function overrides(): Promise<readonly { readonly target: string; readonly key: string; readonly value: string }[]> {
      const { brokers } = await cluster().kcat.metadata();
      return [...(await brokerOverrides(cluster().tools))].flatMap(([entity, entries]) => {
        const address = brokers.find(({ id }) => String(id) === entity)?.name.split(':')[0];
        const target = address === undefined ? 'cluster' : `${address}/kafka`;
        return entries.filter(({ key }) => key !== OWN_CONFIG).map(({ key, value }) => ({ target, key, value }));
      });
    }

    it('reports only the problems that the workload caused; the round trip works with zstd', () => {
      const problems = verified.result.checks.filter(({ id, status }) => !['ok', 'skip'].includes(status) && id !== 'kafka.lag');
      expect([verified.code, [...new Set(problems.map(({ id }) => id))].toSorted()], describeRun(verified)).toEqual([
        3,
        CAUSED_BY_WORKLOAD,
      ]);
      expect(findings('kafka.round-trip').map(({ status }) => status)).toEqual(['ok']);
      expect(findings('kafka.client-listener').map(({ status }) => status)).toEqual(HOSTS.map(() => 'ok'));
    });

    it('reports ongoing transactions and the offset at which they block consumers', async () => {
      const open = await openTransactions();
      expect(open).toEqual(['stuck-export']);
      expect(findings('kafka.transactions')).toMatchObject(open.map((id) => ({ status: 'warn', target: `transaction ${id}` })));
      const output = await cluster().tools.run('kafka-transactions.sh', 'describe-producers', '--topic', 'payments', '--partition', '1');
      const starts = parseTable(output, 'ProducerId').map((row) => row['CurrentTransactionStartOffset']);
      expect(findings('kafka.transactions')[0]?.message).toContain(
        `payments/1 offset ${starts.filter((start) => start !== 'None').join()}`,
      );
    });

    it('reports each cluster-wide and per-broker dynamic config with its value', async () => {
      const expected = (await overrides()).map(({ target, key, value }) => `warn ${target} ${key} is ${value}`);
      expect(expected).toHaveLength(6);
      const reported = findings('kafka.dynamic-config').map(
        ({ status, target, message }) => `${status} ${target} ${message.split(',')[0] ?? ''}`,
      );
      expect(reported.toSorted()).toEqual(expected.toSorted());
    });

    it('reports each ACL and credential that fams-ops did not create', async () => {
      const [unmanaged, users] = await Promise.all([unmanagedAcls(), scramUsers(cluster().tools)]);
      expect([unmanaged.length, users.toSorted()]).toEqual([3, ['contractor', SCRAM_ANCHOR, 'shop']]);
      const reported = findings('kafka.users').filter(hasRemedy);
      expect(reported.map(({ target }) => target).toSorted()).toEqual(['User:*', 'User:contractor', 'User:shop']);
      for (const { principal, permission, operation, resource, host } of unmanaged) {
        const finding = reported.find(({ target }) => target === principal);
        const text = `${permission} ${operation} on topic "${resource}"${host === '*' ? '' : ` from host ${host}`}`;
        expect([finding?.status, finding?.message.toLowerCase()]).toEqual(['warn', expect.stringContaining(text.toLowerCase())]);
      }
    });

    it("prints commands that fix all of these problems, as confirmed by Kafka's tools", async () => {
      for (const { fix } of CAUSED_BY_WORKLOAD.flatMap(findings).filter(hasRemedy)) {
        const [, address, command = 'false'] = / on (\S+): "(.*)"/.exec(fix) ?? [];
        await cluster().shell(HOSTS.find((host) => cluster().bed.address(host) === address) ?? NaN, command);
      }
      const [open, dynamic, all, users] = await Promise.all([
        openTransactions(),
        overrides(),
        acls(cluster().tools),
        scramUsers(cluster().tools),
      ]);
      expect({ open, dynamic, users: users.toSorted() }).toEqual({ open: [], dynamic: [], users: [SCRAM_ANCHOR, 'shop'] });
      expect(all.map(aclText).toSorted()).toEqual(managedAcls().map(aclText).toSorted());
      await cluster().fams.succeed('verify', '--only', CAUSED_BY_WORKLOAD.join());
    });

    it('reports an offline log directory', async () => {
      const { bed, fams, tools } = cluster();
      expect(findings('kafka.log-dirs').map(({ status }) => status)).toEqual(HOSTS.map(() => 'ok'));
      const offline = async (): Promise<readonly string[]> =>
        (await logDirs(tools)).filter(({ error }) => error !== null).map(({ logDir }) => logDir);
      // The broker detects the failure when it writes its next checkpoint.
      await cluster().shell(2, `chmod a-w ${SECOND_LOG_DIR}`);
      try {
        await expect.poll(offline, { timeout: DEADLINE_MS, interval: 3000 }).toEqual([SECOND_LOG_DIR]);
      } finally {
        await cluster().shell(2, `chmod u+w ${SECOND_LOG_DIR}`);
      }
      const run = await fams.run('verify', '--only', 'kafka.log-dirs');
      const problems = run.result.checks.filter(({ id, status }) => id === 'kafka.log-dirs' && status !== 'ok');
      expect(problems, describeRun(run)).toMatchObject([{ status: 'crit', target: `${bed.address(2)}/kafka` }]);
      expect(problems[0]?.message).toContain(SECOND_LOG_DIR);
    });
  });
}
