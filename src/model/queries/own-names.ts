/** Whether a topic or group is one of fams-ops itself, such as the probe topic or the group of the Connect workers. */
export const isOwnName = (name: string): boolean => name.startsWith('fams-ops-');
