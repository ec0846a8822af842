import { expect, it } from 'vitest';
import { latinFromHangul, withLatinArguments } from './hangul';

it('gives the Latin keys of jamo typed on a Korean keyboard', () => {
  expect(latinFromHangul('ㅔㅊㄴ status')).toBe('pcs status');
});

it('takes composed syllables apart', () => {
  expect(latinFromHangul('ㅔㅊㄴ ㅊㅣㅕㄴㅅㄷㄱ ㄴㅅㅁㄱㅅ')).toBe('pcs cluster start');
  expect(latinFromHangul('듀ㅜㅊ')).toBe('ebnc');
});

it('says nothing about Latin text', () => {
  expect(latinFromHangul('pcs status')).toBeNull();
});

it.each([
  ['pcs ㄴㅅㅁ션', 'pcs status'],
  ['ls -ㅣ /ㄷㅅㅊ', 'ls -l /etc'],
  ['pcs host 며소 ㅜㅐㅇㄷ1', 'pcs host auth node1'],
  ['grep 주문 ㅣㅐㅎ', 'grep 주문 log'],
  ['cat 메모.txt', null],
  ['grep 안녕ㅋㅋ notes', null],
  ['grep "ㄱ ㄴ" notes # ㅇㅋ', null],
  ['cat > /no/file <<END\nㄱ. 첫째\nEND', null],
])('tells mistyped arguments from Korean in %j', (line, meant) => {
  expect(withLatinArguments(line, 'Usage: pcs host auth')).toBe(meant);
});
