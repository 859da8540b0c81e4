import { describe, expect, test } from 'vitest';
import {
  ZOOKEEPER_STATUS_COMMANDS,
  parseZooKeeperConf,
  parseMntr,
  parseSrvr,
  parseFourLetterWordError,
  parseZooKeeperStatus,
  type ZooKeeperStatusCommand,
} from '../../../src/wire/zookeeper/four-letter.js';
import { responseOf } from './fixture.js';

const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';
const captured = (state: string): Record<ZooKeeperStatusCommand, string> =>
  Object.fromEntries(ZOOKEEPER_STATUS_COMMANDS.map((word) => [word, responseOf(state, word)])) as Record<ZooKeeperStatusCommand, string>;

describe('responses of ZooKeeper 3.4.6', () => {
  test('leader', () => {
    const answers = parseZooKeeperStatus(captured('leader'));
    expect(answers).toMatchObject({ ruok: true, mode: 'leader', zxid: '0x100000037', writable: true, sentence: null, refused: [] });
    expect(answers.version).toBe('3.4.6-1569965, built on 02/20/2014 09:09 GMT');
    expect(answers.mntr).toMatchObject({ zk_server_state: 'leader', zk_followers: '2', zk_synced_followers: '2', zk_pending_syncs: '0' });
    expect(answers.mntr['zk_version']).toBe('3.4.6-1569965, built on 02/20/2014 09:09 GMT');
    expect(answers.conf).toMatchObject({ serverId: '3', tickTime: '2000', initLimit: '10', syncLimit: '5', quorumPort: '24930' });
  });

  test('follower', () => {
    const answers = parseZooKeeperStatus(captured('follower'));
    expect(answers).toMatchObject({ ruok: true, mode: 'follower', sentence: null });
    expect(Object.keys(answers.mntr)).toHaveLength(15);
    expect(Object.keys(answers.mntr)).not.toContain('zk_followers');
  });

  test('standalone', () => {
    expect(parseZooKeeperStatus(captured('standalone'))).toMatchObject({ mode: 'standalone', zxid: '0x0', conf: { serverId: '0' } });
  });

  test('a server without a quorum responds only to ruok', () => {
    expect(parseZooKeeperStatus(captured('not-serving'))).toEqual({
      ruok: true,
      mode: null,
      version: null,
      zxid: null,
      mntr: {},
      conf: {},
      writable: null,
      refused: [],
      sentence: NOT_SERVING,
    });
  });
});

test('recognizes a command that is not in the whitelist', () => {
  const refused = 'mntr is not executed because it is not in the whitelist.\n';
  expect(parseFourLetterWordError(refused)).toBe('mntr is not executed because it is not in the whitelist.');
  expect(parseZooKeeperStatus({ ...captured('leader'), mntr: refused })).toMatchObject({
    mode: 'leader',
    mntr: {},
    sentence: refused.trim(),
    refused: ['mntr'],
  });
});

test('an unknown mode is null', () => {
  const srvr = responseOf('leader', 'srvr').replace('Mode: leader', 'Mode: read-only');
  expect(parseZooKeeperStatus({ ...captured('leader'), srvr }).mode).toBeNull();
});

test('garbage is not mistaken for an available server', () => {
  const html = '<html>400</html>';
  expect(parseZooKeeperStatus({ ruok: html, srvr: html, mntr: html, conf: html, isro: html })).toMatchObject({
    ruok: false,
    mode: null,
    mntr: {},
    conf: {},
  });
});

test('each parser returns an empty result for a notice', () => {
  const sentence = responseOf('not-serving', 'srvr');
  expect([parseSrvr(sentence), parseMntr(sentence), parseZooKeeperConf(sentence)]).toEqual([
    { mode: null, version: null, zxid: null },
    {},
    {},
  ]);
  expect(parseZooKeeperConf('dataDir=/data/a=b\nnoise\n')).toEqual({ dataDir: '/data/a=b' });
});
