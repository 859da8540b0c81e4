import { expect, test } from 'vitest';
import { ByteReader, ByteWriter } from '../../../../src/wire/bytes.js';
import { decodeConnectResponse, encodeConnectRequest } from '../../../../src/wire/zookeeper/session-channel.js';
import { decodeZooKeeperReply, encodeZooKeeperRequest, type ZooKeeperRequest } from '../../../../src/wire/zookeeper/request.js';
import {
  createZNodeRequest,
  deleteZNodeRequest,
  znodeExistsRequest,
  getZNodeChildrenRequest,
  getZNodeDataRequest,
  zookeeperMultiRequest,
  setZNodeDataRequest,
} from '../../../../src/wire/zookeeper/requests.js';
import { bytesOf } from '../fixture.js';

function responseTo<T>(request: ZooKeeperRequest<T>, fixture: string): T {
  const { body, error } = decodeZooKeeperReply(bytesOf(`zookeeper/${fixture}`));
  expect(error).toBe(0);
  const answer = request.read(body);
  expect(body.remaining).toBe(0);
  return answer;
}

const BROKER = { createdAt: 1795384523829, modifiedAt: 1795384523829, version: 0, ephemeralOwner: 261777508114956289n, children: 0 };

test('parses the responses of ZooKeeper 3.4.6 to the last byte', () => {
  expect(decodeConnectResponse(bytesOf('zookeeper/connected'))).toEqual({ timeoutMs: 10_000, id: 189719914076372993n });
  expect(responseTo(znodeExistsRequest('/x'), 'exists')).toEqual(BROKER);
  expect(responseTo(getZNodeDataRequest('/x'), 'get-data')).toEqual({
    value: Buffer.from('{"jmx_port":-1,"timestamp":"1795384523814","host":"127.0.0.2","version":1,"port":25771}'),
    stat: BROKER,
  });
  expect(responseTo(getZNodeChildrenRequest('/x'), 'get-children')).toEqual(['ids', 'topics']);
  expect(responseTo(createZNodeRequest('/x', Buffer.alloc(0), 'ephemeral'), 'create')).toBe('/fams-ops-fixture');
  expect(responseTo(setZNodeDataRequest('/x', Buffer.alloc(0), 0), 'set-data')).toMatchObject({ version: 1 });
});

test('an error has no body', () => {
  expect(decodeZooKeeperReply(bytesOf('zookeeper/no-node'))).toMatchObject({ xid: 4, error: -101, body: { remaining: 0 } });
});

test('encodes the requests', () => {
  const hex = (request: ZooKeeperRequest<unknown>): string => encodeZooKeeperRequest(7, request).toString('hex');
  expect(encodeConnectRequest(4000).toString('hex')).toBe(`00000000${'00'.repeat(8)}00000fa0${'00'.repeat(8)}00000010${'00'.repeat(16)}00`);
  expect(hex(znodeExistsRequest('/a'))).toBe('0000000700000003000000022f6100');
  expect(hex(getZNodeDataRequest('/a'))).toBe('0000000700000004000000022f6100');
  expect(hex(getZNodeChildrenRequest('/a'))).toBe('0000000700000008000000022f6100');
  expect(hex(setZNodeDataRequest('/a', Buffer.from('v'), 3))).toBe('0000000700000005000000022f61000000017600000003');
  expect(hex(deleteZNodeRequest('/a', -1))).toBe('0000000700000002000000022f61ffffffff');
  const acl = new ByteWriter().i32(1).i32(31).string32('world').string32('anyone').toBuffer().toString('hex');
  expect(hex(createZNodeRequest('/a', Buffer.from('v'), 'ephemeral'))).toBe(`0000000700000001000000022f610000000176${acl}00000001`);
  expect(hex(createZNodeRequest('/a', Buffer.from('v'), 'persistent'))).toBe(`0000000700000001000000022f610000000176${acl}00000000`);
});

test('encodes a multi request, and finds the failed operation in its response', () => {
  const changes = [setZNodeDataRequest('/a', Buffer.from('v'), 3), deleteZNodeRequest('/a', -1)];
  const header = (type: string, done = '00'): string => `${type}${done}ffffffff`;
  const body = '000000022f61000000017600000003';
  expect(encodeZooKeeperRequest(7, zookeeperMultiRequest(changes)).toString('hex')).toBe(
    `000000070000000e${header('00000005')}${body}${header('00000002')}000000022f61ffffffff${header('ffffffff', '01')}`,
  );
  const answer = (codes: readonly string[]): string => codes.map((code) => `ffffffff00${code}${code}`).join('') + header('ffffffff', '01');
  const read = (hex: string) => zookeeperMultiRequest(changes).read(new ByteReader(Buffer.from(hex, 'hex')));
  expect(read(answer(['00000000', 'ffffff9b']))).toEqual({ change: changes[1], code: -101 });
  expect(read(answer(['ffffff99', 'fffffffe']))).toEqual({ change: changes[0], code: -103 });
});

test('reads a null value as empty', () => {
  const stat = bytesOf('zookeeper/set-data').subarray(16);
  expect(getZNodeDataRequest('/x').read(new ByteReader(Buffer.concat([Buffer.from('ffffffff', 'hex'), stat]))).value).toHaveLength(0);
});
