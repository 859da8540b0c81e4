import { ok, restartRemedy, warn, check, sshLoginTimeSource } from '../../../../model/checks/check.js';
import { zkCommandRefusedFinding } from './unavailable.js';
import { zookeeperStatus } from '../live/sources.js';

export const zookeeperRuok = check({
  id: 'zookeeper.ruok',
  title: 'ZooKeeper servers respond',
  needs: { reach: sshLoginTimeSource, member: zookeeperStatus },
  of: 'zookeeper',
  transient: true,
  explain:
    'Each ZooKeeper server must answer "ruok" with "imok" on its client port. This shows only that the process is listening, because ' +
    'a server without a quorum gives the same answer. zookeeper.quorum checks whether the ensemble is available.',
  judge: ({ reach, member }, _resolved, placed) =>
    placed.flatMap(({ instance }) => {
      const name = instance.host.name;
      const target = `${name}/zookeeper`;
      const fix = restartRemedy('zookeeper', name);
      const answers = member.get(name);
      if (answers === undefined) return reach.has(name) ? [warn(target, 'silent', 'is not responding on its client port', fix)] : [];
      const refused = zkCommandRefusedFinding(name, answers, 'ruok');
      if (refused !== null) return [refused];
      if (answers.ruok) return [ok(target, 'imok', 'is responding')];
      const detail = answers.sentence === null ? '' : `: ${answers.sentence}`;
      return [warn(target, 'not imok', `did not answer "ruok" with "imok"${detail}`, fix)];
    }),
});
