/** Stream processors that read `orders`. `mirror.topics` does not select their changelogs. */
export const PROCESSORS = [
  { group: 'sums', changelog: 'sums-by-user-changelog' },
  { group: 'quix', changelog: 'changelog__quix--orders--default' },
] as const;
