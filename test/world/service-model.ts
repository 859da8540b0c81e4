// Model of the service script. service-contract.test.ts runs the same cases against both.
import type { ServiceDefinition } from '../../src/model/component.js';
import type { Machine } from './machine.js';
import type { World } from './world.js';

export type Changed = 'changed' | 'ok';

/** How long a start waits to confirm that the process stays alive. */
const WATCH_MS = 2000;

export const serviceScript = {
  async start(world: World, machine: Machine, service: ServiceDefinition): Promise<Changed> {
    const requirePower = powerCheck(machine);
    machine.serviceOf(service.component).down = false;
    serviceScript.enlist(machine, service);
    if (machine.processOf(service.component) !== null) return 'ok';
    world.startService(machine.name, service);
    await world.time.sleep(WATCH_MS);
    requirePower();
    return 'changed';
  },

  /** Marks the service as down, so that it does not start at boot. */
  async stop(world: World, machine: Machine, service: ServiceDefinition): Promise<Changed> {
    machine.serviceOf(service.component).down = true;
    return end(world, machine, service);
  },

  /** A single script, so it completes even if the caller or the connection is lost, and never leaves the service marked as down. */
  async restart(world: World, machine: Machine, service: ServiceDefinition): Promise<Changed> {
    machine.serviceOf(service.component).down = false;
    await end(world, machine, service);
    await serviceScript.start(world, machine, service);
    return 'changed';
  },

  /** Enables the service at boot without restarting it. */
  enlist(machine: Machine, { component }: ServiceDefinition): Changed {
    const state = machine.serviceOf(component);
    if (state.bootedBy === machine.bootWay) return 'ok';
    state.bootedBy = machine.bootWay;
    return 'changed';
  },

  /** Starts the service at boot unless it is marked as down. */
  boot(world: World, machine: Machine, service: ServiceDefinition): void {
    if (machine.serviceOf(service.component).down || machine.processOf(service.component) !== null) return;
    if (machine.files.has(service.run)) world.startService(machine.name, service);
  },

  status(machine: Machine, service: ServiceDefinition): 'running' | 'starting' | 'stopped' {
    if (machine.processOf(service.component) !== null) return 'running';
    return machine.serviceOf(service.component).waits ? 'starting' : 'stopped';
  },
};

async function end(world: World, machine: Machine, { component }: ServiceDefinition): Promise<Changed> {
  const requirePower = powerCheck(machine);
  const state = machine.serviceOf(component);
  const waited = state.waits;
  state.waits = false;
  if (machine.processOf(component) === null) return waited ? 'changed' : 'ok';
  await world.time.sleep(world.random.between(100, 2500));
  requirePower();
  world.endService(machine.name, component, true);
  return 'changed';
}

/** The host lost power while a script was running. */
export class PowerLost extends Error {}

/** @returns a check that throws PowerLost if the host has lost power since this call */
export function powerCheck(machine: Machine): () => void {
  const { boot } = machine;
  return () => {
    if (!machine.up || machine.boot !== boot) throw new PowerLost(machine.name);
  };
}
