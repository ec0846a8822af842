import { entryOf } from '../../../../kernel/records';
import { keysOf } from '../../../system/shell/less';

const NAMES: Readonly<Record<string, string>> = {
  '\x1b': '<Esc>',
  '\r': '<CR>',
  '\n': '<CR>',
  '\t': '<Tab>',
  '\x7f': '<BS>',
  '\b': '<BS>',
  '\0': '<C-Space>',
  '\x1c': '<C-\\>',
  '\x1d': '<C-]>',
  '\x1e': '<C-^>',
  '\x1f': '<C-_>',
};

const SEQUENCES: Readonly<Record<string, string>> = {
  A: 'Up',
  B: 'Down',
  C: 'Right',
  D: 'Left',
  H: 'Home',
  F: 'End',
  '1~': 'Home',
  '2~': 'Ins',
  '3~': 'Del',
  '4~': 'End',
  '5~': 'PageUp',
  '6~': 'PageDown',
};

/** The keys that a raw terminal sent, by their names in vim: `a`, `<Esc>`, `<C-f>`, `<Up>`. Pasted text is literal. */
export function vimKeys(data: string): string[] {
  return keysOf(data).flatMap(nameOf);
}

function nameOf(key: string): string[] {
  const named = entryOf(NAMES, key);
  if (named !== undefined) return [named];
  const sequence = /^\x1b[[O](?:1;(\d))?([A-Z]|\d~)$/.exec(key);
  if (sequence) {
    const name = entryOf(SEQUENCES, sequence[2] ?? '');
    const modifier = { 2: 'S-', 5: 'C-' }[Number(sequence[1])] ?? '';
    return name === undefined ? [] : [`<${modifier}${name}>`];
  }
  if (/^\x1b\[/.test(key)) return [];
  // Esc and a key that came together: Alt was held, which is the same to a terminal.
  if (key.length > 1 && key.startsWith('\x1b')) return ['<Esc>', ...nameOf(key.slice(1))];
  const code = key.charCodeAt(0);
  return [code < 0x20 ? `<C-${String.fromCharCode(code + 96)}>` : key];
}

/** What a named key puts into a text; null: nothing. */
export function typedText(key: string): string | null {
  if (key === '<CR>') return '\n';
  if (key === '<Tab>') return '\t';
  if (key === '<Space>') return ' ';
  return /^<.+>$/.test(key) ? null : key;
}

/** The key as a terminal sends it: for what is typed after Ctrl-V, and for a recorded one that is played. */
export function rawKey(key: string): string {
  const control = /^<C-([a-z])>$/.exec(key)?.[1];
  if (control !== undefined) return String.fromCharCode(control.charCodeAt(0) - 96);
  return entryOf({ '<Esc>': '\x1b', '<CR>': '\r', '<BS>': '\x7f' }, key) ?? typedText(key) ?? '';
}
