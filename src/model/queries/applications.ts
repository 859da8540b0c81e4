// Each application of the inventory is a component of its own, so that every command can name it. See src/features/applications.
import type { ComponentName } from '../cluster.js';
import type { PlacedInstance } from '../resolved.js';

const PREFIX = 'app-';

export type ApplicationComponent = `app-${string}`;

/** Stands for all applications in the `of` of a check. */
export const ANY_APPLICATION: ApplicationComponent = 'app-*';

export const applicationComponentOf = (name: string): ApplicationComponent => `${PREFIX}${name}`;

export const isApplication = (component: string): component is ApplicationComponent => component.startsWith(PREFIX);

/** It has a new process for each run, and none for a moment between two. */
export const isScheduledApplication = ({ layout }: PlacedInstance): boolean => layout.scheduledGroups !== undefined;

export const applicationNameOf = (component: string): string => component.slice(PREFIX.length);

/** The name that users type: an application's has no prefix. */
export const shortNameOf = (component: string): string => (isApplication(component) ? applicationNameOf(component) : component);

export const matchesComponent = (pattern: string, component: ComponentName): boolean =>
  pattern === component || (pattern === ANY_APPLICATION && isApplication(component));
