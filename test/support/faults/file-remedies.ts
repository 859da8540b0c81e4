// Faults in the files, data and software of a host, each with its remedy.
import { BASE, SOFTWARE } from './faults.js';
import { printedCommands } from '../manual/printed-commands.js';
import { HOST_ADDRESS, HOST, type RemedyCase } from './remedy-runner.js';

const LOGS = '/home/fams/kafka-logs';
const IDENTITY = `${LOGS}/fams-ops.json`;
const UNMANAGED_JAR = `${SOFTWARE}/libs/mine.jar`;

export const FILE_REMEDIES: readonly RemedyCase[] = [
  {
    name: 'a file was edited manually',
    inject: ({ faults }) => faults.edit(HOST, `${BASE}/conf/server.properties`, '$a num.io.threads=9'),
    finding: { id: 'host.config', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /server\.properties/ },
  },
  {
    name: 'a process runs with outdated files',
    inject: async ({ faults }) => {
      const file = `${BASE}/conf/server.properties`;
      await faults.edit(HOST, file, '$a num.io.threads=9');
      await faults.service(HOST, 'stop', 'kafka', '60');
      await faults.service(HOST, 'start', 'kafka');
      await faults.edit(HOST, file, '$d');
    },
    finding: { id: 'host.config', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /restart pending/ },
  },
  {
    name: 'a jar was removed',
    inject: ({ faults }) => faults.run(HOST, ['sh', '-c', 'rm "$1"/libs/jopt-simple*', 'sh', SOFTWARE]),
    finding: { id: 'host.bundle', target: HOST_ADDRESS, status: 'warn', says: /were modified after installation/ },
  },
  {
    name: 'the identity file is missing',
    inject: ({ faults }) => faults.run(HOST, ['mv', IDENTITY, '/tmp/identity']),
    finding: { id: 'host.identity', target: `${HOST_ADDRESS}/kafka`, status: 'crit', says: /the identity file is missing/ },
    person: ({ faults }) => faults.run(HOST, ['mv', '/tmp/identity', IDENTITY]),
  },
  {
    name: 'the inventory has different data directories',
    inject: ({ fams }) => fams.writeInventory({ kafka: { config: { 'log.dirs': '/home/fams/elsewhere' } } }),
    finding: { id: 'host.identity', target: `${HOST_ADDRESS}/kafka`, status: 'crit', says: /which is not in the inventory/ },
    person: ({ fams }) => fams.writeInventory(),
  },
  {
    name: 'a file system is mounted read-only',
    inject: async ({ faults }) => {
      await faults.root(HOST, ['mount', '--bind', LOGS, LOGS]);
      await faults.root(HOST, ['mount', '-o', 'remount,ro,bind', LOGS]);
    },
    finding: { id: 'host.disk', target: HOST_ADDRESS, status: 'crit', says: /is mounted read-only/ },
    byHand: true,
    person: ({ faults }, remedy) => faults.root(HOST, ['sh', '-c', printedCommands(remedy, 'mount')[0] ?? 'false']),
    heal: ({ faults }) => faults.root(HOST, ['umount', '-l', LOGS]),
  },
  {
    name: 'the software directory contains an unmanaged file',
    inject: ({ faults }) => faults.run(HOST, ['touch', UNMANAGED_JAR]),
    finding: { id: 'host.bundle', target: HOST_ADDRESS, status: 'warn', says: /files that are not part of the bundle: .*mine\.jar/ },
    person: ({ faults }) => faults.run(HOST, ['mv', UNMANAGED_JAR, '/home/fams/mine.jar']),
  },
  {
    name: 'the software was not installed by fams-ops',
    inject: ({ faults }) => faults.run(HOST, ['sh', '-c', 'rm "$1"/bundles/*.record', 'sh', BASE]),
    finding: { id: 'host.bundle', target: HOST_ADDRESS, status: 'warn', says: /was not installed by fams-ops/ },
    person: ({ faults }) => faults.run(HOST, ['mv', SOFTWARE, `${SOFTWARE}.away`]),
    heal: ({ faults }) => faults.run(HOST, ['rm', '-r', `${SOFTWARE}.away`]),
  },
  {
    name: 'a service runs after its role was removed',
    inject: ({ fams }) => fams.writeInventory({ hosts: [1, 2, { address: HOST, roles: ['zookeeper'] }] }),
    finding: { id: 'host.roles', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /is not among the roles of the host/ },
    byHand: true,
    person: ({ fams }, { fix }) =>
      fams.writeInventory({ hosts: [1, 2, { address: HOST, roles: /roles: \[(.*?)\]/.exec(fix)?.[1]?.split(', ') }] }),
    heal: ({ fams }) => fams.writeInventory(),
  },
];
