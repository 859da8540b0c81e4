// kafka.settings: no broker or KRaft controller has a config that risks data loss.
import { ok, warn, remedy, ops, conditional, check } from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { Instance } from '../../model/component.js';
import type { NodeConfig } from '../../model/kafka-config.js';
import { isDynamicConfig } from '../../model/queries/topic-settings.js';
import { brokerConfigSource, controllerConfigSource } from '../live/node-sources.js';

export const kafkaSettings = check({
  id: 'kafka.settings',
  title: 'Broker configs do not risk data loss',
  needs: { brokerConfig: brokerConfigSource, controllerConfig: controllerConfigSource },
  of: ['kafka', 'controller'],
  explain:
    'Checks the effective config of each broker and KRaft controller for three risks, each of which is a warning. Unclean leader ' +
    'election lets an out-of-sync replica become the leader, which loses acknowledged records. Automatic topic creation turns every ' +
    'misspelled name into a topic. A log directory inside a temporary directory can be deleted by the operating system.',
  judge: ({ brokerConfig, controllerConfig }, _resolved, placed) =>
    placed.flatMap(({ instance }) => {
      const config = (instance.component === 'kafka' ? brokerConfig : controllerConfig).get(instance.host.name);
      return config === undefined ? [] : [judgeNode(instance, config)];
    }),
});

const TEMP_DIR_PATTERN = /^\/(tmp|var\/tmp|dev\/shm|run)(\/|$)/;
const UNCLEAN_ELECTION = 'unclean.leader.election.enable';

function judgeNode({ host, component }: Instance, { settings }: NodeConfig): Finding {
  const target = `${host.name}/${component}`;
  const keys = component === 'kafka' ? [UNCLEAN_ELECTION, 'auto.create.topics.enable'] : [UNCLEAN_ELECTION];
  const enabled = keys.filter((key) => settings.get(key)?.value?.toLowerCase() === 'true');
  const temporary = ((settings.get('log.dirs') ?? settings.get('log.dir'))?.value ?? '')
    .split(',')
    .map((dir) => dir.trim())
    .filter((dir) => TEMP_DIR_PATTERN.test(dir) && !TEMP_DIR_PATTERN.test(host.home));
  const unsafe = [...enabled.map((key) => `${key} is true`), ...temporary.map((dir) => `log directory ${dir} is in a temporary location`)];
  if (unsafe.length === 0) return ok(target, 0, 'no configs that risk data loss');
  const fix = enabled.some((key) => isDynamicConfig(settings.get(key)))
    ? 'A dynamic config sets this: see the kafka.dynamic-config check for the command that removes it.'
    : remedy`Change it under ${component}.config in the inventory, preview the change with ${conditional(ops.plan)}, then run ${conditional(ops.provision)}.`;
  return warn(target, unsafe.length, formatList(unsafe), fix);
}
