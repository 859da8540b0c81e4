// An envFile binds secrets to a cluster only if no other cluster names it.
import type { InventoryRuleContext } from './context.js';

export function checkEnvFileOwner({ inventory, source, problems }: InventoryRuleContext): void {
  const { file } = source.originOf(['envFile']);
  if (inventory.envFile === undefined || [source.files.top, source.originOf(['cluster']).file].includes(file)) return;
  problems.warning(
    ['envFile'],
    'gives the same secrets to every cluster that includes this file',
    'Move it to the file that has "cluster".',
  );
}
