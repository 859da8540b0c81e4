// Reads offset samples from test bed hosts with the product's script, sampling every second instead of every minute.
import { parseOffsetSamples } from '../../../src/model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../../src/model/queries/offset-samples/merge.js';
import { loadRemoteScript } from '../../../src/hosts/session/scripts.js';
import type { OffsetSamples } from '../../../src/model/offset-samples.js';
import type { Bed } from './bed.js';

const BASE = '/home/fams/.fams-ops/fams';
/** A new sampler exits if the old one is still alive, so `end_marks` waits for the old one to stop. */
const SAMPLE_EVERY_SECOND = `cd ${BASE}; run=${BASE}/run/kafka; . bin/process.sh; end_marks
setsid sh bin/marks.sh ${BASE} kafka 1 </dev/null >/dev/null 2>&1 &`;

/** While a sampler takes a sample, its subshells have its command line too. */
const LIST_SAMPLERS = `for file in $(grep -ls 'mark[s].sh' /proc/[0-9]*/cmdline); do
  parent=$(sed -n 's/^PPid:[[:space:]]*//p' "$(dirname "$file")/status" 2>/dev/null)
  [ -z "$parent" ] || grep -qs 'mark[s].sh' "/proc/$parent/cmdline" || echo "$file"
done`;

export class OffsetSamplers {
  readonly #bed: Bed;
  readonly #hosts: readonly number[];

  constructor(bed: Bed, hosts: readonly number[]) {
    this.#bed = bed;
    this.#hosts = hosts;
  }

  async hurry(): Promise<void> {
    for (const host of this.#hosts) await this.#sh(host, SAMPLE_EVERY_SECOND);
  }

  async read(hosts = this.#hosts): Promise<OffsetSamples> {
    const texts = hosts.map(async (host) =>
      parseOffsetSamples(`h${host}`, await this.#sh(host, loadRemoteScript('marks'), BASE, 'kafka', '3600')),
    );
    return mergeOffsetSamples(await Promise.all(texts));
  }

  /** The running offset sampler processes. */
  async running(): Promise<readonly string[]> {
    const found = this.#hosts.map((host) => this.#sh(host, LIST_SAMPLERS));
    return (await Promise.all(found)).flatMap((text) => text.split('\n').filter((line) => line !== ''));
  }

  async #sh(host: number, script: string, ...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.#bed.user(host, ['sh', '-c', script, 'sh', ...args]);
    if (code !== 0) throw new Error(`exit ${code}: ${stderr}`);
    return stdout;
  }
}
