// The JSON output of `verify` conforms to docs/reference/verify.schema.json.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import type { CheckStatus } from '../../../src/model/check.js';
import { jsonErrorEnvelope, jsonResultEnvelope } from '../../../src/views/envelope.js';
import { diffCheckReports } from '../../../src/verify/changes.js';
import { violations, type Schema } from './json-schema.js';
import { allUnreachable, healthyOutcome, OUTCOMES } from './verify-outcomes.js';

const schema = JSON.parse(readFileSync(new URL('../../../docs/reference/verify.schema.json', import.meta.url), 'utf8')) as Schema;
const HEAD = { command: 'verify', cluster: 'fams' };

/** Round-trips a value through JSON, as printing it does. */
const printed = (value: object): Record<string, unknown> => JSON.parse(JSON.stringify(value)) as Record<string, unknown>;

describe('the JSON schema of verify', () => {
  it.each(Object.values(OUTCOMES))('accepts a verdict: %#', (outcome) => {
    const { result, exitCode } = outcome();
    expect(violations(schema, printed(jsonResultEnvelope(HEAD, exitCode === 0, result)))).toEqual([]);
  });

  it('accepts a poll of --watch', () => {
    const changes = diffCheckReports(healthyOutcome().result.checks, allUnreachable().result.checks);
    expect(changes.length).toBeGreaterThan(3);
    const document = printed(jsonResultEnvelope(HEAD, false, { ...allUnreachable().result, look: 2, changes }));
    expect(violations(schema, document)).toEqual([]);
  });

  it('accepts an error with all optional fields', () => {
    const problem = { file: 'f.yaml', line: 3, column: 1, path: 'verify.host.disc', message: 'unknown check', severity: 'error' } as const;
    const cause = new AppError('HOST_UNREACHABLE', 'no answer', { where: { host: 'n1' }, todo: ['Look.'] });
    const error = new AppError('INVENTORY_INVALID', 'wrong', {
      where: { file: 'f.yaml', line: 3 },
      todo: [],
      problems: [problem],
      causes: [cause],
    });
    expect(violations(schema, printed(jsonErrorEnvelope({ ...HEAD, cluster: null }, error)))).toEqual([]);
  });

  it.each<[string, (document: Record<string, unknown>, result: Record<string, unknown>) => void]>([
    ['another version', (document) => (document['schemaVersion'] = 2)],
    ['another command', (document) => (document['command'] = 'status')],
    ['neither result nor error', (document) => delete document['result']],
    ['both', (document) => (document['error'] = { code: 'BUG', what: 'x', where: {}, todo: [], exitCode: 70 })],
    ['a result without a sentence', (_, result) => delete result['sentence']],
    ['an invalid status', (_, result) => (result['status'] = 'fine' as CheckStatus)],
    ['a local time', (_, result) => (result['startedAt'] = '2026-01-02 03:04:05')],
    ['a finding without a message', (_, result) => delete (result['checks'] as Record<string, unknown>[])[0]?.['message']],
    ['a poll without changes', (_, result) => (result['look'] = 1)],
  ])('rejects %s', (_, damage) => {
    const document = printed(jsonResultEnvelope(HEAD, true, healthyOutcome().result));
    damage(document, document['result'] as Record<string, unknown>);
    expect(violations(schema, document)).not.toEqual([]);
  });
});
