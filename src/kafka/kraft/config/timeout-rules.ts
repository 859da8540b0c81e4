// Timeouts that Kafka 4 accepts at startup, but with which it cannot work.
import type { Host } from '../../../model/cluster.js';
import { describeConfigValue } from '../../../model/queries/config-units.js';
import { checkConfigNotAboveOther, inventoryPathsOfConfigKeys, type BrokerConfig } from '../../broker-rules.js';
import type { ConfigProblem } from '../../generation.js';
import { brokerConfigsForControllers } from './cluster-settings.js';

const SESSION = 'broker.session.timeout.ms';
const HEARTBEAT = 'broker.heartbeat.interval.ms';

interface ControllerSession {
  /** Index of the host in the inventory. */
  readonly host: number;
  readonly timeout: string | undefined;
}

export function checkKraftTimeouts(hosts: readonly Host[], brokers: readonly BrokerConfig[]): readonly ConfigProblem[] {
  const inherited = brokerConfigsForControllers(hosts)[SESSION];
  const controllers = hosts.flatMap(({ settings: { controller } }, host) =>
    controller === undefined ? [] : [{ host, timeout: controller.config[SESSION] ?? inherited }],
  );
  return brokers.flatMap((broker) => [
    ...sessionProblems(broker, controllers),
    ...checkConfigNotAboveOther(
      broker,
      'group.min.session.timeout.ms',
      'group.max.session.timeout.ms',
      'Otherwise no consumer with the classic protocol can join a group.',
    ),
  ]);
}

/** The controllers enforce the session timeout, so a rolling restart does not stop at the first broker that it breaks. */
function sessionProblems(broker: BrokerConfig, controllers: readonly ControllerSession[]): readonly ConfigProblem[] {
  const heartbeat = broker.read(HEARTBEAT);
  const describe = (key: string, value: number): string => `${key}: ${describeConfigValue(key, String(value))}`;
  return controllers.flatMap(({ host, timeout }): readonly ConfigProblem[] => {
    const session = Number(timeout ?? broker.read(SESSION));
    if (!(session <= heartbeat)) return [];
    const paths = [
      ...inventoryPathsOfConfigKeys(host, 'controller', [SESSION]),
      ...inventoryPathsOfConfigKeys(broker.host, 'kafka', [SESSION, HEARTBEAT]),
    ];
    const message = `${describe(SESSION, session)} must exceed ${describe(HEARTBEAT, heartbeat)}`;
    return [{ severity: 'error', paths, message, hint: 'Otherwise the controllers fence the broker between two heartbeats.' }];
  });
}
