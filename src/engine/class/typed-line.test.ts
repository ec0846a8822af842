import { expect, test } from 'vitest';
import { TypedLine } from './typed-line';

const pasted = (text: string) => `\x1b[200~${text}\x1b[201~`;
const erased = (text: string) => pasted(text) + '\x7f'.repeat([...text].length);

test.each([
  ['a corrected word', 'pcs statsu\x7f\x7fus\r', ['pcs status']],
  ['a cleared line', 'reboot\x15echo ABCD\r', ['echo ABCD']],
  ['keys that only the shell can follow', '\x1b[A\rpcs st\t\x03', ['↑', 'pcs st⇥^C']],
  ['a key without a symbol before a backspace', 'lss\x0c\x7f\r', ['ls']],
  ['pasted lines', `${pasted('sync\rreboot')}\r`, ['sync', 'reboot']],
  ['a paste that replaces another', `${erased('pcs status')}${pasted('crm_mon -1')}\r`, ['crm_mon -1']],
  ['pasted lines that were erased', `${erased('reboot\recho 안녕')}ls\r`, ['ls']],
  ['pasted lines that were cancelled', `${pasted('reboot\rls')}\x03`, ['reboot↵ls^C']],
  ['a pasted line without its newline', `${pasted('reboot\r')}${'\x7f'.repeat(6)}ls\r`, ['ls']],
])('reads %s', (_, keys, lines) => {
  expect(new TypedLine().read(keys)).toEqual(lines);
});

test('goes on reading after a paste that was never closed', () => {
  const line = new TypedLine();
  line.read('\x1b[200~');

  expect(line.read('reboot\r')).toEqual(['reboot']);
});

test('keeps a line until its Enter arrives', () => {
  const line = new TypedLine();

  expect(line.read(pasted('sync\rls'))).toEqual([]);
  expect(line.read(' /srv\r')).toEqual(['sync', 'ls /srv']);
});
