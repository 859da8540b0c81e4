// Counts with their noun, for the languages that have a plural.

/**
 * @param {number} number
 * @param {string} one
 * @param {string} many
 */
export const pluralize = (number, one, many) => `${number} ${number === 1 ? one : many}`;
