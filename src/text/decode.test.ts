import { expect, test } from 'vitest';
import { AmbiguousEncodingError, decodeText, EncodingError } from './decode';

const TEXT = '클러스터 cluster\nnode1# pcs status\n';
const CP949 = [
  0xc5,
  0xac,
  0xb7,
  0xaf,
  0xbd,
  0xba,
  0xc5,
  0xcd,
  0x20,
  ...Buffer.from('cluster\r\nnode1# pcs status\r\n'),
];

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte-order mark and CRLF', Buffer.from(`\ufeff${TEXT.replaceAll('\n', '\r\n')}`)],
  ['UTF-16 with a byte-order mark', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
  ['CP949', Buffer.from(CP949)],
])('%s is read alike', (_name, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT);
});

test('UTF-16 without a mark is known by its zeros', () => {
  expect(decodeText(Buffer.from('{"a":1}', 'utf16le'))).toBe('{"a":1}');
});

test('CP949 has the syllables that EUC-KR lacks, from the first to the last', () => {
  expect(decodeText(Buffer.from('8141208c63b9e62098de20c652', 'hex'))).toBe('갂 똠방 샾 힣');
});

test('what is no text is refused', () => {
  expect(() => decodeText(Uint8Array.of(0x81, 0xff, 0xff, 0x00))).toThrow(EncodingError);
});

test.each([
  ['c1a4c0ba', '정은'],
  ['c3d6bcd6', '최솔'],
  ['b3a1', '끝'],
  ['6563686f20c8aec0ce', 'echo 확인'],
  ['706373bfa1bcad', 'pcs에서'],
  ['41b9dd2f6c61622e79616d6c', 'A반/lab.yaml'],
  ['4b696d2c42c6c0', 'Kim,B팀'],
  ['4841bdc7bdc07632', 'HA실습v2'],
  ['b1e841', '김A'],
  ['b9dd412f6c61622e79616d6c', '반A/lab.yaml'],
])('very short CP949 is read: %s', (hex, text) => {
  expect(decodeText(Uint8Array.fromHex(hex))).toBe(text);
});

test.each([
  ['node1# echo Gr\xf6\xdfe\n', 'node1# echo Größe\n'],
  ['\xc1ngel', 'Ángel'],
  ['it\x92s', 'it’s'],
  ['CONCEI\xc7\xc3O', 'CONCEIÇÃO'],
  ['KANKAANP\xc4\xc4', 'KANKAANPÄÄ'],
  ['MA\xc7\xc3', 'MAÇÃ'],
  ['s\xfc\xdf', 'süß'],
  ['20\xb0C', '20°C'],
  ['wait 5 \xb5s', 'wait 5 µs'],
  ['M\xfcller', 'Müller'],
])('Windows-1252 is never taken for CP949: %j', (raw, text) => {
  const bytes = Buffer.from(raw, 'latin1');

  expect(() => decodeText(bytes)).toThrow(EncodingError);
  expect(decodeText(bytes, 'windows-1252')).toBe(text);
});

test.each([
  ['팀A', 'c6c041'],
  ['프A', 'c7c141'],
  ['Çökmez', 'c7f66b6d657a'],
])('%s could be either, and is refused', (_text, hex) => {
  expect(() => decodeText(Uint8Array.fromHex(hex), 'windows-1252')).toThrow(AmbiguousEncodingError);
});

test('another accent that CP949 lacks settles it', () => {
  expect(decodeText(Buffer.from('Çökmez, José\n', 'latin1'), 'windows-1252')).toBe('Çökmez, José\n');
});
