import { expect, it, vi } from 'vitest';
import { untilAnswered } from '../../../../../src/kafka/kraft/admin/listener-reload.js';

it('repeats a request of the reload that a busy broker has not answered', async () => {
  const request = vi.fn<() => Promise<string>>().mockRejectedValueOnce(new Error('timed out')).mockResolvedValue('answered');
  expect(await untilAnswered(request)).toBe('answered');
});
