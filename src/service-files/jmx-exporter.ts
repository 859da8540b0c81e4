// Runs the Prometheus JMX exporter as a Java agent. It reads the MBeans in-process, so no remote JMX port is needed.
import { JMX_EXPORTER, jmxExporterJarPath, metricsPortOf } from '../model/queries/metrics.js';
import type { ComponentSpec, Instance, PlannedFile, PortSpec, ResolvedInstances, SoftwareInstallPaths } from '../model/component.js';
import { readTemplate } from './formats/templates.js';
import { hostDirsOf, planBundleInstall } from './paths.js';

/** Additions to a component's layout; all empty if metrics are disabled. */
export interface JmxExporterLayout {
  readonly flags: readonly string[];
  readonly configFiles: readonly PlannedFile[];
  readonly software: readonly SoftwareInstallPaths[];
  readonly ports: readonly PortSpec[];
}

/** @param template the exporter's configuration, relative to templates/ */
export function jmxExporterLayout(
  spec: ComponentSpec,
  template: string,
  instance: Instance,
  resolved: ResolvedInstances,
): JmxExporterLayout {
  const port = metricsPortOf(resolved.cluster, spec)?.port;
  if (port === undefined) return { flags: [], configFiles: [], software: [], ports: [] };
  const { component, host } = instance;
  const { base, conf } = hostDirsOf(resolved.cluster, host);
  const software = planBundleInstall(JMX_EXPORTER, instance, resolved, `${base}/${JMX_EXPORTER}`);
  const config = { path: `${conf}/${component}-metrics.yaml`, text: readTemplate(template), mode: 0o644 };
  return {
    flags: [`-javaagent:${software.dir}/${jmxExporterJarPath(software.bundle.version)}=${host.address}:${port}:${config.path}`],
    configFiles: [config],
    software: [software],
    ports: [{ name: 'metrics', address: host.address, port, metrics: true }],
  };
}
