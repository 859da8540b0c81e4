// Refusals for inventories whose directories do not match where the data is.
import { describe, expect, it } from 'vitest';
import type { DirFacts, HostFacts } from '../../../../src/model/facts.js';
import { checkBrokersHaveTopicData } from '../../../../src/plan/refusals/missing-data.js';
import { checkDirsBeforeStart } from '../../../../src/plan/refusals/directories.js';
import { startAction } from '../../../../src/service-files/actions.js';
import { hostData } from '../../../../src/verify/preflight/data.js';
import {
  resolveClusterOffline,
  buildHostFactsRequest,
  resolveCluster,
  dataDirsNotInInventory,
} from '../../../../src/plan/resolve/resolve.js';
import type { ClusterOptions } from '../../../support/fixtures/cluster.js';
import { clusterFor, dirOf, fileOf, fresh, provisioned } from '../../../support/fixtures/facts.js';
import {
  absent,
  emptyDir,
  brokersStopped,
  changed,
  CONF,
  HOSTS,
  LOGS,
  logDirs,
  outcome,
  record,
  RUN,
  running,
  textOf,
  originalCluster,
  ZK,
  type Facts,
} from '../../../support/faults/moved-data.js';
import { findingsOf } from '../../../support/fixtures/preflight.js';

describe('log.dirs', () => {
  const other: ClusterOptions = { hosts: HOSTS, ...logDirs(['/disk1/kafka']) };

  it('is refused if it differs from the directories of a running broker, with instructions to move the data', () => {
    const result = outcome(other, changed(running, { dirs: { '/disk1/kafka': absent } }));
    expect(result).toMatch(
      /^DATA_REFUSED\n5\nKafka broker 0 on 10\.0\.0\.1 is running with its data in \/home\/fams\/kafka-logs, but the inventory has/,
    );
    expect(result).toMatch(/set log\.dirs: \/home\/fams\/kafka-logs\./);
    expect(result).toMatch(/"fams-ops stop kafka --limit 10\.0\.0\.1".*"mv \/home\/fams\/kafka-logs \/disk1\/kafka"/);
  });

  it('does not change the ids of running brokers, which gates and stop checks rely on', () => {
    const resolved = clusterFor(other);
    const ids = resolveCluster(resolved.cluster, resolved.bundles, running, { kafka: [0, 1, 2] }).instances.filter(
      (one) => one.component === 'kafka',
    );
    expect(ids.map(({ id }) => id)).toEqual([0, 1, 2]);
  });

  it('is refused while the data is in the old directory, even if the broker is stopped', () => {
    expect(outcome(other, brokersStopped)).toMatch(/^DATA_REFUSED[^]*broker 0 on 10\.0\.0\.1 has its data in \/home\/fams\/kafka-logs/);
  });

  it('is refused if the data was copied but the old directory remains', () => {
    const copies = HOSTS.map((host, id) => ({ host, dirs: { '/disk1/kafka': dirOf(['t-0'], { identity: record('kafka', id) }) } }));
    const facts = copies.reduce((all, { host, dirs }) => changed(all, { dirs }, [host]), brokersStopped);
    expect(outcome(other, facts)).toMatch(/has its data in \/home\/fams\/kafka-logs/);
    expect(outcome(other, changed(facts, { dirs: { [LOGS]: absent } }))).toBe('allowed');
  });

  it('is refused if the old directory is gone and the new one is empty, as with an unmounted disk', () => {
    const facts = changed(brokersStopped, { dirs: { [LOGS]: absent, '/disk1/kafka': emptyDir } });
    expect(outcome(other, facts)).toMatch(/had its data in \/home\/fams\/kafka-logs, where its identity file is now missing/);
    expect(outcome(other, changed(facts, { dirs: { [LOGS]: emptyDir } }))).toMatch(/^DATA_REFUSED/);
  });

  it('may gain a directory', () => {
    expect(outcome({ hosts: HOSTS, ...logDirs([LOGS, '/disk1/kafka']) }, changed(running, { dirs: { '/disk1/kafka': absent } }))).toBe(
      'allowed',
    );
  });

  describe('with two directories', () => {
    const two = clusterFor({ hosts: HOSTS, ...logDirs([LOGS, '/disk2/kafka']) });
    const dropped: ClusterOptions = { hosts: HOSTS };
    const off = changed(provisioned(two), { off: ['kafka'] });

    it('may drop one only if the broker is stopped and the directory has no partitions', () => {
      expect(outcome(dropped, provisioned(two))).toMatch(/broker 0 on 10\.0\.0\.1 is running with its data in \/disk2\/kafka/);
      expect(outcome(dropped, off)).toMatch(/has its data in \/disk2\/kafka/);
      const empty = HOSTS.reduce(
        (all, host, id) => changed(all, { dirs: { '/disk2/kafka': dirOf(['fams-ops.json'], { identity: record('kafka', id) }) } }, [host]),
        off,
      );
      expect(outcome(dropped, empty)).toBe('allowed');
      expect(
        outcome(dropped, changed(off, { dirs: { '/disk2/kafka': { kind: 'other', what: 'it cannot be read', disk: null } } })),
      ).toMatch(/^DATA_REFUSED/);
    });

    it('is compared with the config that the process started with, not the current file', () => {
      const started = two.placed
        .find(({ instance }) => instance.component === 'kafka')
        ?.layout.files.find(({ path }) => path === `${CONF}/server.properties`);
      const files = { [`${RUN}/kafka.started`]: fileOf(started?.text ?? '', 0o640) };
      expect(outcome(dropped, changed(running, { files }, ['10.0.0.1']))).toMatch(/is running with its data in \/disk2\/kafka/);
      expect(outcome(dropped, changed(running, { files, off: ['kafka'], dirs: { '/disk2/kafka': absent } }, ['10.0.0.1']))).toBe('allowed');
    });

    it.each([
      ['empty', emptyDir, 'The directory is empty'],
      ['absent', absent, 'The directory does not exist'],
    ])('is refused if one is %s while the other has its identity file', (_, dir, how) => {
      const same: ClusterOptions = { hosts: HOSTS, ...logDirs([LOGS, '/disk2/kafka']) };
      for (const facts of [off, provisioned(two)]) {
        const result = outcome(same, changed(facts, { dirs: { '/disk2/kafka': dir } }, ['10.0.0.2']));
        expect(result).toMatch(
          /^DATA_REFUSED\n5\nData directory \/disk2\/kafka of Kafka broker 1 on 10\.0\.0\.2 has lost its identity file/,
        );
        expect(result).toContain(how);
        expect(result).toContain(
          `mkdir -p /disk2/kafka && echo '{"schemaVersion":1,"cluster":"fams","component":"kafka","id":1}' >/disk2/kafka/fams-ops.json`,
        );
      }
    });

    it('is refused without a deployed config if the other has data, but not after an interrupted first run', () => {
      const same: ClusterOptions = { hosts: HOSTS, ...logDirs([LOGS, '/disk2/kafka']) };
      const bare = changed(off, { files: { [`${CONF}/server.properties`]: { kind: 'absent' } }, dirs: { '/disk2/kafka': emptyDir } });
      expect(outcome(same, bare)).toMatch(/^DATA_REFUSED\n5\nData directory \/disk2\/kafka of Kafka broker 0 on 10\.0\.0\.1/);
      const interrupted = HOSTS.reduce(
        (all, host, id) => changed(all, { dirs: { [LOGS]: dirOf(['fams-ops.json'], { identity: record('kafka', id) }) } }, [host]),
        bare,
      );
      expect(outcome(same, interrupted)).toBe('allowed');
    });
  });
});

describe('the only data directory', () => {
  it('is refused if it has lost its identity file, with the id from the deployed config', () => {
    const result = outcome({ hosts: HOSTS }, changed(brokersStopped, { dirs: { [LOGS]: emptyDir } }, ['10.0.0.3']));
    expect(result).toMatch(/^DATA_REFUSED\n5\nData directory \/home\/fams\/kafka-logs of Kafka broker 2 on 10\.0\.0\.3 has lost/);
    expect(outcome({ hosts: HOSTS }, changed(running, { dirs: { [ZK]: absent }, off: ['zookeeper'] }, ['10.0.0.3']))).toMatch(
      /zk_data of ZooKeeper 3 on 10\.0\.0\.3 has lost/,
    );
  });
});

describe('the data of another instance', () => {
  const swapped = (id: number): DirFacts => dirOf(['t-0'], { identity: record('kafka', id) });

  it('is refused on a host that ran a different id, as with swapped disks', () => {
    const facts = changed(changed(brokersStopped, { dirs: { [LOGS]: swapped(1) } }, ['10.0.0.1']), { dirs: { [LOGS]: swapped(0) } }, [
      '10.0.0.2',
    ]);
    expect(outcome({ hosts: HOSTS }, facts)).toMatch(
      /^IDENTITY_REFUSED\n5\n.*kafka-logs on 10\.0\.0\.1 contains the data of Kafka broker 1, but this host ran Kafka broker 0/,
    );
  });

  it('does not count as moved from the old directory', () => {
    const facts = changed(brokersStopped, { dirs: { [LOGS]: absent, '/disk1/kafka': swapped(7) } }, ['10.0.0.1']);
    const third: ClusterOptions = { hosts: [{ address: '10.0.0.1', ...logDirs(['/disk1/kafka']) }, '10.0.0.2', '10.0.0.3'] };
    expect(outcome(third, facts)).toMatch(/^IDENTITY_REFUSED/);
  });
});

it('check reports the same problem, although it has not resolved the recorded ids', () => {
  const resolved = clusterFor({ hosts: HOSTS });
  const mine = changed(brokersStopped, { dirs: { [LOGS]: emptyDir } }, ['10.0.0.3']);
  const renumbered = new Map(
    [...mine].map(([name, host]) => {
      const path = `${CONF}/server.properties`;
      const file = host.files[path];
      const text = file?.kind === 'file' && file.text !== null ? file.text.replace(/^broker\.id=2$/m, 'broker.id=9') : '';
      return [name, name === '10.0.0.3' ? { ...host, files: { ...host.files, [path]: fileOf(text, 0o644) } } : host];
    }),
  );
  const findings = findingsOf(hostData, { facts: renumbered }, resolved).filter(({ status }) => status !== 'ok');
  expect(findings.map(({ target, status }) => [target, status])).toEqual([['10.0.0.3/kafka', 'crit']]);
  expect(findings[0]?.message).toContain('of Kafka broker 9 on 10.0.0.3 has lost its identity file');
  expect(findings[0]?.fix).toContain('"component":"kafka","id":9}');
});

describe('dataDir', () => {
  const other: ClusterOptions = { hosts: HOSTS, settings: { zookeeper: { dirs: { dataDir: ['/disk1/zk'] } } } };

  it('is refused while the server is running or its data is in the old directory', () => {
    expect(outcome(other, running)).toMatch(
      /^DATA_REFUSED\n5\nZooKeeper 1 on 10\.0\.0\.1 is running with its data in .*zk_data, but the inventory has dataDir/,
    );
    expect(outcome(other, changed(running, { off: ['zookeeper'] }))).toMatch(/has its data in \/home\/fams\/zk_data/);
  });

  it('is allowed once the directory has been moved with its identity file', () => {
    const moved = HOSTS.reduce(
      (all, host, i) =>
        changed(
          all,
          { off: ['zookeeper'], dirs: { [ZK]: absent, '/disk1/zk': dirOf(['version-2'], { identity: record('zookeeper', i + 1) }) } },
          [host],
        ),
      running,
    );
    expect(outcome(other, moved)).toBe('allowed');
  });
});

describe('a start from the deployed config', () => {
  const started = (facts: Facts, wanted: ClusterOptions = { hosts: HOSTS }): string => {
    const want = clusterFor(wanted);
    const resolved = resolveCluster(want.cluster, want.bundles, facts);
    const placed = resolved.placed.filter(({ instance }) => instance.component === 'kafka');
    const stages = [{ id: 's', title: 's', actions: placed.map(startAction), width: 'all' as const, after: [] }];
    return textOf(checkDirsBeforeStart(resolved, facts, stages));
  };

  it('is refused if one of its directories has lost its identity file, whatever the inventory says', () => {
    expect(started(brokersStopped)).toBe('allowed');
    const lost = changed(brokersStopped, { dirs: { [LOGS]: emptyDir } }, ['10.0.0.2']);
    for (const wanted of [{ hosts: HOSTS }, { hosts: HOSTS, ...logDirs(['/disk1/kafka']) }])
      expect(started(lost, wanted)).toMatch(/kafka-logs of Kafka broker 1 on 10\.0\.0\.2 has lost its identity file fams-ops\.json/);
    expect(started(changed(brokersStopped, { dirs: { [ZK]: emptyDir } }))).toBe('allowed');
  });
});

describe('metadata without broker data, as after a destroy that kept the data elsewhere', () => {
  const refusalText = (facts: Facts, registered: boolean | null): string =>
    textOf(checkBrokersHaveTopicData(originalCluster, facts, registered));
  const none = changed(running, { dirs: { [LOGS]: absent } });

  it('is refused if no broker has an identity file, unless there are no topics', () => {
    for (const registered of [true, null]) {
      expect(refusalText(none, registered)).toMatch(
        /^DATA_REFUSED\n5\nzookeeper has cluster data, but no kafka instance does: .*kafka-logs/,
      );
      expect(refusalText(changed(running, { dirs: { [LOGS]: emptyDir } }), registered)).toMatch(/^DATA_REFUSED/);
    }
    expect(refusalText(none, false)).toBe('allowed');
  });

  it('is allowed if one broker has its identity file, or the quorum is empty too', () => {
    expect(refusalText(changed(none, { dirs: { [LOGS]: dirOf([], { identity: record('kafka', 1) }) } }, ['10.0.0.2']), true)).toBe(
      'allowed',
    );
    expect(refusalText(fresh(originalCluster), null)).toBe('allowed');
    const minority = changed(none, { dirs: { [ZK]: emptyDir } }, ['10.0.0.2', '10.0.0.3']);
    expect(refusalText(minority, null)).toBe('allowed');
  });
});

const absentFile = { kind: 'absent' } as const;

describe('the config copy in a data directory, when only the data remains,', () => {
  const two = clusterFor({ hosts: HOSTS, ...logDirs([LOGS, '/disk2/kafka']) });
  const text = two.placed
    .find(({ instance }) => instance.component === 'kafka')
    ?.layout.files.find(({ path }) => path === `${CONF}/server.properties`)?.text;
  const conf = { [`${CONF}/server.properties`]: absentFile, [`${CONF}/zookeeper.properties`]: absentFile };
  const off = changed(provisioned(two), { off: ['kafka', 'zookeeper'], files: conf });
  const bare = changed(off, { files: { [`${LOGS}/fams-ops.started`]: fileOf(text ?? '', 0o644) } }, ['10.0.0.1']);

  it('reveals the other data directory', () => {
    expect(outcome({ hosts: HOSTS }, bare)).toMatch(/^DATA_REFUSED\n5\nKafka broker 0 on 10\.0\.0\.1 has its data in \/disk2\/kafka/);
    expect(outcome({ hosts: HOSTS, ...logDirs([LOGS, '/disk2/kafka']) }, bare)).toBe('allowed');
  });

  it('reveals the ZooKeeper chroot', () => {
    expect(outcome({ hosts: HOSTS, ...logDirs([LOGS, '/disk2/kafka']), chroot: '/other' }, bare)).toMatch(
      /^DATA_REFUSED\n5\n.*stores its topics under \/ in ZooKeeper, but the inventory has \/other/,
    );
  });

  it('is part of the facts request', () => {
    const [host] = two.cluster.hosts;
    if (host === undefined) throw new Error('no host');
    expect(buildHostFactsRequest(two, host).files).toEqual(
      expect.arrayContaining([`${ZK}/fams-ops.started`, `${LOGS}/fams-ops.started`, '/disk2/kafka/fams-ops.started']),
    );
  });
});

it('allows an unchanged cluster, whether running, stopped or fresh', () => {
  for (const facts of [running, brokersStopped, new Map<string, HostFacts>()]) expect(outcome({ hosts: HOSTS }, facts)).toBe('allowed');
});

it('inspects the directories in the deployed config as well as those in the inventory', () => {
  const { cluster, bundles } = clusterFor({ hosts: HOSTS, ...logDirs(['/disk1/kafka']) });
  const assumed = resolveClusterOffline(cluster, bundles);
  const [host] = cluster.hosts;
  const hostFacts = running.get('10.0.0.1');
  if (host === undefined || hostFacts === undefined) throw new Error('no host');
  expect(dataDirsNotInInventory(assumed, host, hostFacts)).toEqual([LOGS]);
  expect(buildHostFactsRequest(assumed, host, [LOGS]).dataDirs).toEqual([ZK, '/disk1/kafka', LOGS]);
  expect(dataDirsNotInInventory(originalCluster, host, hostFacts)).toEqual([]);
});
