import * as Flags from '@oclif/core/flags';
import type { BundleResult } from '../flows/bundle.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatSoftwareBundles } from '../views/bundle.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Bundle extends BaseCommand<typeof Bundle, BundleResult> {
  static override summary = 'Download and verify the software for the inventory';
  static override examples = [
    example('', 'Download the software into the local cache'),
    example('--offline', 'Check that everything is cached'),
    example('--sbom fams.cdx.json', 'Also write an SBOM for a vulnerability scanner'),
  ];
  static override flags = {
    sbom: Flags.string({ helpValue: 'FILE', summary: 'Write a software bill of materials (CycloneDX JSON) to this file.' }),
  };

  protected override async act({ flags }: CommandInput<typeof Bundle>, flow: FlowOptions): Promise<Outcome<BundleResult>> {
    const { bundle } = await import('../flows/bundle.js');
    return bundle({ ...flow, sbom: flags.sbom ?? null });
  }

  protected override readonly show = formatSoftwareBundles;
}
