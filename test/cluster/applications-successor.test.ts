// The only instances of two programs are lost with their host, and a host at another address takes its place.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith } from '../support/bed/inventory.js';
import type { StreamingGeneration } from '../support/bed/streaming-generations.js';
import { BASE } from '../support/faults/faults.js';

const [LOST, SUCCESSOR] = ['192.168.1.2', '192.168.1.3'];
const PROGRAM = '#!/bin/sh\n[ -e "$FAMS_OPS_CHECKPOINT/origin" ] || uname -n >"$FAMS_OPS_CHECKPOINT/origin"\nexec sleep 86400\n';

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 3,
  deploy: 'nothing',
  inventory: {
    hosts: hostsWith([], [[voter, 'kafka'], []]),
    topics: [{ name: 'orders', partitions: 1 }],
    applications: ['billing', 'ledger'].map((name) => ({ name, type: 'command' as const, file: 'program.sh', hosts: [LOST] })),
  },
});

describeGenerations('the successors of lost instances', options, ({ bed, fams, kcatOn, faults }) => {
  const originOf = (name: string): Promise<string> => faults.run(3, ['cat', `${BASE}/checkpoints/${name}/origin`]);

  it('are held until their state is restored or reset', async () => {
    const backup = join(bed.home, 'backup');
    writeBesideInventory(fams, 'program.sh', PROGRAM);
    await fams.bundle();
    await fams.succeed('provision');
    await fams.succeed('launch', '--yes');
    await kcatOn(1).produce('orders', ['one']);
    await fams.succeed('backup', backup);
    await bed.kill(2);
    await fams.exitWith(3, 'replace', LOST, '--with', SUCCESSOR, '--yes');

    await fams.exitWith(1, 'launch', '--yes');
    const { checks } = (await fams.exitWith(1, 'verify', '--only', 'application.state')).result;
    expect(checks.filter(({ id }) => id === 'application.state').map(({ value }) => value)).toEqual(['held', 'held']);

    await fams.succeed('restore', backup, '--applications', 'billing', '--limit', SUCCESSOR, '--yes');
    await fams.succeed('applications', 'reset', 'ledger', '--limit', SUCCESSOR, '--yes');
    await fams.succeed('launch', '--yes');
    expect([await originOf('billing'), await originOf('ledger')]).toEqual(['h2\n', 'h3\n']);
  });
});
