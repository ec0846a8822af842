import type { Terminal } from '@xterm/xterm';
import { expect, test } from 'vitest';
import type { TerminalReader } from '../../../shell/terminal';
import { Typist } from './typist';

/** Who reads, whether bracketed paste is on, and which screen is shown. */
const SCREENS = {
  shell: ['shell', true, 'normal'],
  command: [null, false, 'normal'],
  password: ['program', false, 'normal'],
  ssh: ['program', true, 'normal'],
  vi: ['program', true, 'alternate'],
} satisfies Record<string, [TerminalReader, boolean, string]>;

function terminalShowing(first: keyof typeof SCREENS) {
  const sent: string[] = [];
  const listeners = new Set<(data: string) => void>();
  const press = (data: string) => {
    if (typist.passes(data)) sent.push(data);
    for (const listener of listeners) listener(data);
  };
  const onData = (listener: (data: string) => void) => {
    listeners.add(listener);
    return { dispose: () => listeners.delete(listener) };
  };
  const screens = { modes: { bracketedPasteMode: false }, buffer: { active: { type: '' } } };
  const xterm = { ...screens, paste: press, input: press, onData };
  const typist = new Typist(xterm as unknown as Terminal);

  const show = (screen: keyof typeof SCREENS) => {
    const [reader, isBracketed, type] = SCREENS[screen];
    xterm.modes.bracketedPasteMode = isBracketed;
    xterm.buffer.active.type = type;
    typist.setReader(reader);
  };

  show(first);
  return { typist, sent, press, show };
}

test.each(['shell', 'ssh'] as const)('a command is typed at once at the visible prompt of %s', (screen) => {
  const { typist, sent } = terminalShowing(screen);

  typist.type('pcs status');

  expect(sent).toEqual(['pcs status']);
});

test.each(['command', 'password', 'vi'] as const)('asked for during %s, it passes every other program by', (screen) => {
  const { typist, sent, show } = terminalShowing(screen);

  typist.type('pcs status');
  for (const next of ['password', 'ssh', 'command', 'vi'] as const) show(next);
  expect(sent).toEqual([]);

  show('shell');
  expect(sent).toEqual(['pcs status']);
});

test('a prompt at which Enter was just pressed takes no command', () => {
  const { typist, sent, press } = terminalShowing('shell');

  press('ssh node2\r');
  typist.type('reboot');

  expect(sent).toEqual(['ssh node2\r']);
});

test('a command replaces a half-typed line and an earlier command, but nothing in an editor', () => {
  const { typist, sent, press, show } = terminalShowing('shell');

  press('pcs cluster se');
  typist.type('date');
  typist.type('uptime');
  show('vi');
  typist.type('text');
  typist.typeNow();

  expect(sent).toEqual(['pcs cluster se', '\x05\x15', 'date', '\x05\x15', 'uptime', 'text']);
});

test('a cancelled command is never typed', () => {
  const { typist, sent, show } = terminalShowing('command');

  typist.type('reboot');
  typist.cancel();
  show('shell');

  expect(sent).toEqual([]);
});

test.each([
  [['\r'], ['date', '\r']],
  [['\r', '\x03'], ['\x03']],
  [['\x03'], ['\x03']],
  [
    ['y', '\r'],
    ['y', '\r', 'date'],
  ],
  [['pcs st'], ['pcs st', '\x05\x15', 'date']],
])('after the early keys %j, the shell gets %j', (keys, expected) => {
  const { typist, sent, press, show } = terminalShowing('command');

  typist.type('date');
  for (const key of keys) press(key);
  show('shell');

  expect(sent).toEqual(expected);
});

test('an early Enter does not outlast a login', () => {
  const { typist, sent, press, show } = terminalShowing('command');

  typist.type('reboot');
  press('\r');
  show('ssh');
  show('shell');

  expect(sent).toEqual(['reboot']);
});

test('a second command does not replace one that was entered', () => {
  const { typist, sent, press, show } = terminalShowing('command');

  typist.type('date');
  press('\r');
  typist.type('uptime');
  show('shell');

  expect(sent).toEqual(['date\nuptime']);
});

test.each([
  ['password', 'p', true],
  ['password', 'n\np', false],
  ['vi', 'n\np', true],
  ['command', 'p', false],
] as const)('during %s, the user may send %j to that program: %s', (screen, text, isOffered) => {
  const { typist } = terminalShowing(screen);

  typist.type(text);

  expect(typist.state.getState()).toMatchObject({ text, isOtherPrompt: isOffered });
});

function remoteAt(screen: keyof typeof SCREENS) {
  const terminal = terminalShowing(screen);
  const ends: string[] = [];
  terminal.typist.type('pcs status');
  terminal.typist.watch((end) => ends.push(end));
  return { ...terminal, ends };
}

test('a remote’s command runs only once the running one has ended', () => {
  const { typist, sent, show, ends } = remoteAt('command');

  typist.enter();
  expect([sent, ends]).toEqual([[], []]);

  show('shell');
  expect([sent, ends]).toEqual([['pcs status', '\r'], ['run']]);
});

test.each(['password', 'vi'] as const)('a remote sends nothing to %s, and an answer there runs nothing', (screen) => {
  const { typist, sent, press, ends } = remoteAt(screen);

  typist.enter();
  expect(sent).toEqual([]);

  press('\r');
  expect(ends).toEqual([]);
});

test.each(['command', 'shell'] as const)('a remote hears that Ctrl+C during %s has dropped its command', (screen) => {
  const { press, ends } = remoteAt(screen);

  press('\x03');

  expect(new Set(ends)).toEqual(new Set(['dropped']));
});

test.each([
  ['command', []],
  ['shell', ['pcs status', '\x05\x15']],
] as const)('a command that is taken back during %s is gone', (screen, keys) => {
  const { typist, sent, show } = remoteAt(screen);

  typist.takeBack();
  show('shell');

  expect(sent).toEqual(keys);
});
