// The same installation with pyinfra and Ansible, each into its own directory on the hosts. Tools not on PATH are installed in bench/.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Bed } from '../test/support/bed/bed.js';

export interface Peer {
  readonly name: string;
  /** Installation directory on the hosts. */
  readonly home: string;
  run(): Promise<void>;
}

interface Job {
  readonly bed: Bed;
  readonly hosts: readonly number[];
  /** Local path of the software archive. */
  readonly archive: string;
}

const folder = (name: string): string => fileURLToPath(new URL(`peers/${name}`, import.meta.url));

/** A Python virtual environment, ignored by git. */
const INSTALLED = fileURLToPath(new URL('.peers', import.meta.url));
const INSTALL_MS = 300_000;

const PEERS = [
  { command: 'pyinfra', project: 'pyinfra', make: pyinfra },
  { command: 'ansible-playbook', project: 'ansible-core', make: ansible },
];

/** Skips a tool that cannot be installed, and prints why. */
export async function findPeers(job: Job): Promise<readonly Peer[]> {
  const peers: Peer[] = [];
  for (const { command, project, make } of PEERS) {
    const program = runs(command) ? command : join(INSTALLED, 'bin', command);
    const problem = runs(program) ? null : install(project);
    const { stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
    if (problem === null && runs(program))
      peers.push(await make(job, program, (stdout.split('\n')[0] ?? '').replaceAll(/[[\]]|core /g, '').trim()));
    else console.log(`  without ${project}: ${problem ?? 'it does not run'}`);
  }
  return peers;
}

const runs = (program: string): boolean => spawnSync(program, ['--version']).status === 0;

/** @returns the reason if the installation fails, otherwise null */
function install(project: string): string | null {
  for (const [program, ...args] of [
    ['python3', '-m', 'venv', INSTALLED],
    [join(INSTALLED, 'bin/pip'), 'install', '--quiet', '--disable-pip-version-check', project],
  ]) {
    const { status, stderr, error } = spawnSync(program ?? '', args, { encoding: 'utf8', timeout: INSTALL_MS });
    if (status !== 0) return `${[program, ...args].join(' ')}: ${error?.message ?? stderr.trim().split('\n').at(-1) ?? ''}`;
  }
  return null;
}

async function pyinfra({ bed, hosts, archive }: Job, program: string, version: string): Promise<Peer> {
  const home = '/home/fams/peer-pyinfra';
  const inventory = join(bed.home, 'pyinfra_inventory.py');
  const shared = { ssh_user: 'fams', ssh_key: bed.keyFile, ssh_known_hosts_file: bed.knownHostsFile, home, archive };
  const cluster = hosts.map((host) => [bed.address(host), { ...shared, node: host }]);
  // JSON without true, false and null is valid Python.
  await writeFile(inventory, `cluster = [tuple(one) for one in ${JSON.stringify(cluster)}]\n`);
  return { name: version, home, run: () => succeed(bed, [program, '-y', inventory, join(folder('pyinfra'), 'deploy.py')]) };
}

async function ansible({ bed, hosts, archive }: Job, program: string, version: string): Promise<Peer> {
  const home = '/home/fams/peer-ansible';
  const inventory = join(bed.home, 'ansible.json');
  const each = hosts.map((host) => [bed.address(host), { node: host }] as const);
  const vars = { home, archive, ansible_user: 'fams', ansible_ssh_private_key_file: bed.keyFile };
  await writeFile(inventory, JSON.stringify({ cluster: { hosts: Object.fromEntries(each), vars } }));
  const sockets = join(bed.dir, 'cp');
  await mkdir(sockets, { recursive: true });
  const env = {
    ANSIBLE_CONFIG: join(folder('ansible'), 'ansible.cfg'),
    ANSIBLE_HOME: join(bed.home, 'ansible'),
    ANSIBLE_SSH_CONTROL_PATH_DIR: sockets,
    ANSIBLE_SSH_COMMON_ARGS: `-o UserKnownHostsFile=${bed.knownHostsFile} -o StrictHostKeyChecking=yes`,
    LC_ALL: 'C.UTF-8',
  };
  for (const host of hosts) await putPython(bed, host);
  return { name: version, home, run: () => succeed(bed, [program, '-i', inventory, join(folder('ansible'), 'site.yml')], env) };
}

/** Copies the local Python to a host. Ansible needs it, and the hosts, which run the same OS release, have none. */
async function putPython(bed: Bed, host: number): Promise<void> {
  const version = execFileSync('/usr/bin/python3', ['-c', 'import sys; print("python%d.%d" % sys.version_info[:2])'], {
    encoding: 'utf8',
  }).trim();
  const paths = ['usr/bin/python3', `usr/bin/${version}`, `usr/lib/${version}`];
  const skip = ['test', 'idlelib', 'dist-packages', '__pycache__'].map((name) => `--exclude=${name}`);
  const input = execFileSync('tar', ['-C', '/', ...skip, '-cf', '-', ...paths], { maxBuffer: 1 << 28 });
  const { code, stderr } = await bed.exec(host, ['tar', '-C', '/', '-xf', '-'], { input });
  if (code !== 0) throw new Error(`could not copy Python to host ${host}: ${stderr}`);
}

async function succeed(bed: Bed, argv: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<void> {
  const { code, stdout, stderr } = await bed.operator(argv, { env, timeoutMs: 600_000 });
  if (code !== 0) throw new Error(`${argv[0] ?? ''}: exit ${code}\n${stdout}${stderr}`);
}
