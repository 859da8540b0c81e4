// The `spark` inventory section. All Spark components share it, each with its own ports.
import type { InventorySectionDefaults } from '../../../model/component.js';

export const DRIVER_UI_PORT = 4040;

export const sparkInventorySection = (ports: Readonly<Record<string, number>>): InventorySectionDefaults => ({
  key: 'spark',
  heap: '256m',
  ports,
  dirs: {},
  configDirs: [],
  config: {},
});
