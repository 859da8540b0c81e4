import type { DoctorResult } from '../flows/doctor.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { formatDoctorResult } from '../views/doctor.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Doctor extends BaseCommand<typeof Doctor, DoctorResult> {
  static override summary = 'Check that this machine can run fams-ops';
  static override description =
    'Checks Node, the cache, the inventory, the software bundles, proxies, SSH keys, the SSH agent and known host keys on this machine. Makes no changes and connects to no host; use "fams-ops check" for the hosts. Exits with 0 if all checks pass, 3 if there are warnings, and 1 if fams-ops cannot run here.';
  static override examples = [example('', 'Check a new installation')];

  protected override async act(_input: CommandInput<typeof Doctor>, flow: FlowOptions): Promise<Outcome<DoctorResult>> {
    const { doctor } = await import('../flows/doctor.js');
    return doctor(flow);
  }

  protected override readonly resultIsErrors = true;

  protected override readonly show = formatDoctorResult;
}
