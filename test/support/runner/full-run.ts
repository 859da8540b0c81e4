/** Set by `npm run test:full`. */
export const IS_FULL_RUN = process.env['FAMS_OPS_FULL'] === '1';
