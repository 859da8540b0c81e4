// `monitor run` of one release after another, on the same state directory.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { MonitorFiles } from '../../../src/features/monitor/live/files.js';
import type { Bed } from '../../support/bed/bed.js';
import { LATE_BATCHES, type Fams } from '../../support/bed/fams.js';
import type { TestInventory } from '../../support/bed/inventory.js';
import { MONITOR_URLS, MonitorObserver, type Post } from '../../support/monitor/observer.js';

export const MONITOR: TestInventory['monitor'] = {
  notify: [{ type: 'webhook', urlEnv: 'HOOK_URL' }],
  every: '5s',
  wait: { warning: '10s' },
  // They depend on the machine that runs the test.
  skip: ['host.clock', 'host.memory', 'host.disk', ...LATE_BATCHES],
};

export class ForegroundMonitor {
  readonly observer: MonitorObserver;
  private readonly bed: Bed;
  private listening: Promise<void> | undefined;

  constructor(bed: Bed, { inventory }: Fams) {
    this.bed = bed;
    this.observer = new MonitorObserver(() => readFile(new MonitorFiles(inventory, { HOME: bed.home }).path('state.json'), 'utf8'));
  }

  /** Runs the monitor of a release until `wait` has returned. @returns the messages that it has sent */
  async run(release: Fams, wait: () => Promise<void>): Promise<readonly Post[]> {
    await (this.listening ??= this.observer.listen(this.bed));
    const child = this.bed.spawnOperator(release.argv('monitor', 'run'), { env: MONITOR_URLS });
    const closed = once(child, 'close');
    child.stdout.resume();
    child.stderr.pipe(process.stderr);
    try {
      await wait();
      // By the next round, it has saved which messages were accepted.
      await this.observer.waitForRounds(1);
    } finally {
      child.kill();
      await closed;
    }
    return this.observer.take();
  }
}
