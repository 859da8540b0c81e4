// Executors for simulated hosts. A script that has started keeps running even if the operator dies.
import { dirname } from 'node:path/posix';
import { allExecutors } from '../../src/apply/executors/executors.js';
import type {
  ClusterActionContext,
  ExecutorResult,
  ActionExecutor,
  ExecutorContext,
  CoreExecutors,
} from '../../src/apply/executors/executor.js';
import { AppError } from '../../src/errors/app-error.js';
import type { Action, ActionKind, ActionOfKind } from '../../src/model/plan/action.js';
import { requireSafeStop } from './invariants.js';
import { sha256, type Machine } from './machine.js';
import type { Operator } from './operator.js';
import { PowerLost, powerCheck, serviceScript } from './service-model.js';
import { formatDirs } from './formats.js';
import { certificateOf } from './pki.js';
import { Violation } from './world.js';

const lost = (host: string): AppError =>
  new AppError('HOST_LOST', `The connection to ${host} was lost.`, { where: { host }, todo: ['Run the same command again.'] });

/** Throws if the host is unreachable, and returns a function that repeats the check. */
function requireReachable(operator: Operator, machine: Machine): () => void {
  const check = (): void => {
    if (!operator.reaches(machine.name)) throw lost(machine.name);
  };
  check();
  return check;
}

type Cluster = ExecutorContext & { readonly cluster: ClusterActionContext };
type Work<K extends ActionKind> = (action: ActionOfKind<K>, machine: Machine, operator: Operator) => Promise<'changed' | 'ok'>;

export function simulatedExecutors(operator: Operator): CoreExecutors {
  const { world } = operator;
  const on = <K extends ActionKind>(work: Work<K>): ActionExecutor<K> => ({
    run: async (actions) => {
      const done: ExecutorResult[] = [];
      const leave = operator.enter();
      for (const action of actions)
        done.push(done.some(({ result }) => result === 'failed') ? { result: 'not-run' } : await execute(action, work));
      leave();
      return done;
    },
  });
  const execute = async <K extends ActionKind>(action: ActionOfKind<K>, work: Work<K>): Promise<ExecutorResult> => {
    const machine = world.machine(action.host);
    try {
      await operator.step(2, 40);
      const stillReached = requireReachable(operator, machine);
      world.tell(`${operator.name}: ${action.id}`);
      operator.conduct.begins(action);
      const result = await work(action, machine, operator);
      await operator.step(1, 20);
      stillReached();
      return { result };
    } catch (error) {
      if (error instanceof Violation) throw error;
      if (error instanceof PowerLost) return { result: 'failed', error: lost(machine.name) };
      if (error instanceof AppError) return { result: 'failed', error };
      throw error;
    }
  };
  /** Actions that use the admin client run through the real executors. */
  const real = <K extends ActionKind>(executor: ActionExecutor<K, Cluster>): ActionExecutor<K, Cluster> => ({
    run: async (actions, context) => {
      const leave = operator.enter();
      try {
        for (const action of actions) {
          world.tell(`${operator.name}: ${action.id}`);
          operator.conduct.begins(action);
        }
        return await executor.run(actions, context);
      } finally {
        leave();
      }
    },
  });
  return {
    dir: on(({ path, mode }, machine) => change(machine.dirs.get(path) !== mode, () => machine.makeDir(path, mode))),
    file: on(({ path, text, mode }, machine) => {
      const now = machine.files.get(path);
      return change(now?.text !== text || now.mode !== mode, () => machine.files.set(path, { text, mode }));
    }),
    // The simulation stores the hash in place of the secret.
    secret: on(({ path, sha256 }, machine) =>
      change(machine.files.get(path)?.text !== sha256, () => machine.files.set(path, { text: sha256, mode: 0o600 })),
    ),
    certificate: on((use, machine) => {
      const authority = requireCaKey(operator);
      machine.files.set(use.path, { text: sha256(`key of ${use.publicPath}`), mode: 0o600 });
      machine.files.set(use.publicPath, { text: certificateOf(authority, use), mode: 0o644 });
      return Promise.resolve('changed');
    }),
    'voter-endpoints': on(() => Promise.reject(new Violation('the metadata log was rewritten, although no host has moved'))),
    format: on((action, machine) => change(true, () => formatDirs(machine, action, world.random))),
    identity: on(({ path, record }, machine) => {
      const now = machine.files.get(path);
      if (now !== undefined && machine.recordIn(dirname(path))?.id !== record.id)
        throw new AppError('IDENTITY_REFUSED', `${path} contains ${now.text}`, {
          where: { host: machine.name },
          todo: ['Find out who owns it.'],
        });
      return change(now === undefined, () => machine.files.set(path, { text: `${JSON.stringify(record)}\n`, mode: 0o644 }));
    }),
    bundle: on(unpack),
    finalize: allExecutors.finalize,
    'replica-set-aside': allExecutors['replica-set-aside'],
    'replica-discard': allExecutors['replica-discard'],
    exec: allExecutors.exec,
    'listener-certificate': allExecutors['listener-certificate'],
    'password-history': allExecutors['password-history'],
    'user-password': allExecutors['user-password'],
    'user-quota': allExecutors['user-quota'],
    'service-start': on(({ service }, machine) => serviceScript.start(world, machine, service)),
    'service-stop': on(({ service }, machine) => serviceScript.stop(world, machine, service)),
    'service-restart': on(restart),
    'service-boot': on(({ service }, machine) => Promise.resolve(serviceScript.enlist(machine, service))),
    // The model keeps no copies of the files that a repair rewrites.
    'set-aside': on(() => Promise.resolve('ok')),
    // The model has only current supervisors.
    'service-supervisor': on(() => Promise.resolve('ok')),
    // The model's disks never fill up.
    'disk-reserve': on(() => Promise.resolve('ok')),
    'segments-delete': allExecutors['segments-delete'],
    'segments-restart': allExecutors['segments-restart'],
    'segments-expire': allExecutors['segments-expire'],
    'topic-metadata': allExecutors['topic-metadata'],
    'topic-create': real(allExecutors['topic-create']),
    'topic-alter': real(allExecutors['topic-alter']),
    'topic-delete': real(allExecutors['topic-delete']),
    'log-dir-move': allExecutors['log-dir-move'],
    'log-dir-cleanup': allExecutors['log-dir-cleanup'],
    unthrottle: real(allExecutors.unthrottle),
    'cluster-setting': real(allExecutors['cluster-setting']),
    'user-rights': real(allExecutors['user-rights']),
    'user-remove': real(allExecutors['user-remove']),
    'scram-placeholders': real(allExecutors['scram-placeholders']),
    reassign: real(allExecutors.reassign),
    succeed: real(allExecutors.succeed),
    elect: real(allExecutors.elect),
    'catch-up': real(allExecutors['catch-up']),
    forget: real(allExecutors.forget),
    remove: on(remove),
  };
}

/** The CA key is available only to the run that created it, or from a reachable host. */
function requireCaKey(operator: Operator): string {
  const { world, resolved, cluster, freshTrust } = operator;
  const { name = '', key = null } = resolved.trust?.authority ?? {};
  const hasKey = (host: string): boolean =>
    operator.reaches(host) && [...world.machine(host).files].some(([path, { text }]) => path.endsWith('/authority.pem') && text === key);
  if (freshTrust.authority.key === key || cluster.hosts.some(({ name: host }) => hasKey(host))) return name;
  throw new AppError('COMMAND_FAILED', 'No reachable host has the CA private key.', { todo: ['Bring the others back.'] });
}

function change(needed: boolean, make: () => void): Promise<'changed' | 'ok'> {
  if (needed) make();
  return Promise.resolve(needed ? 'changed' : 'ok');
}

/** Writes the install record, then the software, then the watched digest file. If interrupted, the directory is managed but not intact. */
async function unpack({ use }: ActionOfKind<'bundle'>, machine: Machine, { world }: Operator): Promise<'changed'> {
  const present = powerCheck(machine);
  const { digest } = use.bundle;
  if (!machine.software.has(use.dir) && machine.dirs.has(use.dir))
    world.violate(`unmanaged directory ${use.dir} on ${machine.name} was replaced`);
  machine.software.set(use.dir, { digest, intact: false });
  await world.time.sleep(world.random.between(300, 2000));
  present();
  machine.makeDir(use.dir, 0o755);
  machine.software.set(use.dir, { digest, intact: true });
  machine.files.set(use.digestFile, { text: `${digest}\n`, mode: 0o644 });
  return 'changed';
}

async function restart({ service }: ActionOfKind<'service-restart'>, machine: Machine, operator: Operator): Promise<'changed' | 'ok'> {
  const { world, request, resolved, looks } = operator;
  const { component } = service;
  if (!request.accepts && machine.processOf(component) !== null) requireSafeStop(world, resolved, looks, machine.name, component);
  return serviceScript.restart(world, machine, service);
}

function remove(action: Action & ActionOfKind<'remove'>, machine: Machine, operator: Operator): Promise<'changed' | 'ok'> {
  const { world } = operator;
  const { path } = action;
  const { cluster, request } = operator;
  const ours = machine.software.has(path) || path.endsWith(`/.fams-ops/${cluster.name}`);
  const record = machine.recordIn(path);
  if (!ours && (record?.cluster !== cluster.name || !request.withData))
    world.violate(`${path} on ${machine.name} should not have been removed`);
  const existed = machine.dirs.has(path);
  if (!ours && record?.component === world.voter) world.ensemble.forget(machine.name);
  if (!ours && record?.component === 'kafka') world.brokers.dropLogs(record.id);
  if (!ours && record !== null) world.ids.delete(`${machine.name} ${record.component}`);
  machine.removeTree(path);
  return Promise.resolve(existed ? 'changed' : 'ok');
}
