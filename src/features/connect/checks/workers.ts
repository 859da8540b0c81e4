// connect.workers and connect.access: each worker is a member of its group, and its REST listener is closed to everyone else.
import { check, crit, ok, ops, remedy, restartRemedy, warn } from '../../../model/checks/check.js';
import { restAccessSource, workerHealthSource } from '../live/sources.js';
import { CONNECT } from '../model/names.js';

export const connectWorkers = check({
  id: 'connect.workers',
  title: 'Connect workers are healthy',
  needs: { problems: workerHealthSource },
  of: CONNECT,
  transient: true,
  disturbedBy: ['restart', 'failover'],
  impact: { crit: 'connect-down' },
  explain:
    'Asks each Kafka Connect worker whether it has joined its group and can handle requests. The other workers take over the tasks of ' +
    'an unhealthy one, so this is a warning, and critical only if no worker is healthy.',
  judge: ({ problems }) => {
    const report = [...problems.values()].includes(null) ? warn : crit;
    return [...problems].map(([host, problem]) =>
      problem === null
        ? ok(`${host}/${CONNECT}`, null, 'is a member of its group')
        : report(`${host}/${CONNECT}`, null, `is not healthy: ${problem}`, restartRemedy(CONNECT, host)),
    );
  },
});

export const connectAccess = check({
  id: 'connect.access',
  title: 'The Connect REST API refuses other clients',
  needs: { accepted: restAccessSource },
  of: CONNECT,
  disturbedBy: ['failover'],
  explain:
    'Whoever can use the REST API can run code on the workers, so it accepts only certificates from a CA of its own. The check sends ' +
    'one request without a certificate and one with a certificate from the cluster CA. A response to either is critical.',
  judge: ({ accepted }) =>
    [...accepted].map(([host, clients]) =>
      clients.length === 0
        ? ok(`${host}/${CONNECT}`, 0, 'refuses clients without a certificate from the REST CA')
        : crit(
            `${host}/${CONNECT}`,
            clients.length,
            `accepts clients ${clients.join(' and ')}`,
            remedy`Run ${ops.provision} to restore its config.`,
          ),
    ),
});
