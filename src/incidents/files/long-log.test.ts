import { gzipSync, strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { piecesOf, rowsOf } from '../logs/log-file';
import { asLongLog } from './long-log';
import { unpack } from './unpack';

const file = { path: 'messages', time: 0, isFromArchive: false };

test('rows and characters may span chunks', () => {
  const chunks = () => [...strToU8('첫 줄\r\n\nlast')].map((byte) => Uint8Array.of(byte));
  expect([...rowsOf({ ...file, bytes: new Uint8Array(), chunks })]).toEqual(['첫 줄', '', 'last']);
});

test('a long gzipped log stays packed, and its damage is found', async () => {
  const text = 'Mar  1 10:00:00 node1 crmd[1]: notice: Quorum lost\n'.repeat(90_000);
  const bytes = gzipSync(strToU8(text), { level: 1 });
  const { files } = await unpack([{ ...file, bytes }]);
  expect(files.map((each) => each.bytes.length)).toEqual([0]);
  expect([...piecesOf(...files)].join('') === text).toBe(true);
  const { errors } = await unpack([{ ...file, bytes: bytes.fill(1, -8, -4) }]);
  expect(errors.map(({ kind }) => kind)).toEqual(['damaged']);
});

test('a long gzipped log is read from its source, and skipped if it is cut', async () => {
  const row = 'Mar  1 10:00:00 node1 crmd[1]: notice: Quorum lost\n';
  const packed = gzipSync(strToU8(row.repeat(90_000)), { level: 0 });
  const logOf = (bytes: Uint8Array) => asLongLog(file.path, bytes.length, () => [bytes]);
  const opened = (bytes: Uint8Array) => unpack([{ ...file, bytes: new Uint8Array(), ...logOf(bytes) }]);
  expect([...piecesOf(...(await opened(packed)).files)].join('').length).toBe(90_000 * row.length);
  expect(await opened(packed.subarray(0, -100))).toMatchObject({ files: [], errors: [{ kind: 'damaged' }] });
  expect(logOf(new Uint8Array(packed.length))).toBeNull();
});
