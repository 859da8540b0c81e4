// The monitor's secrets in an inventory's envFile. They take the place of all that the environment has for the same purposes.
import { dirname } from 'node:path';
import type { Cluster } from '../../../model/cluster.js';
import { isResticVariable } from '../model/secrets.js';
import { monitorVariablesOf } from '../model/settings.js';

/** An envFile has values only, so such a variable is taken from the environment. */
const isCommand = (name: string): boolean => isResticVariable(name) && name.endsWith('_COMMAND');

/** Null unless the envFile exists. */
export async function envFileVariablesOf({ envFile, monitor }: Cluster): Promise<Readonly<Record<string, string>> | null> {
  const variables = envFile?.variables?.();
  if (envFile === undefined || variables === undefined) return null;
  // Loaded on demand, because it needs execa.
  const { resticVariablesOf } = await import('./restic.js');
  const ofRestic = Object.entries(resticVariablesOf(variables, dirname(envFile.path))).filter(([name]) => !isCommand(name));
  return Object.fromEntries([...ofRestic, ...monitorVariablesOf(monitor).map((name) => [name, variables[name] ?? ''] as const)]);
}

export function withEnvFileVariables(env: NodeJS.ProcessEnv, variables: Readonly<Record<string, string>> | null): NodeJS.ProcessEnv {
  if (variables === null) return env;
  const hasPassword = 'RESTIC_PASSWORD' in variables || 'RESTIC_PASSWORD_FILE' in variables;
  const isKept = (name: string): boolean => !isResticVariable(name) || (isCommand(name) && !hasPassword);
  return { ...Object.fromEntries(Object.entries(env).filter(([name]) => isKept(name))), ...variables };
}
