import { normalizePath } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import { bsd } from '../../kit/dialects';
import { refuse } from '../../kit/errors';
import { letters, type ParsedArgs, readOptions, UsageError } from '../../kit/options';
import { rowText } from '../../kit/screen';
import { operandCount, verbTable } from '../../kit/verbs';
import { unixNow } from '../../system/coreutils/common';
import { formatDate } from '../../system/coreutils/dates';
import { BINDINGS, keyOf } from './keys';
import type { Pane } from './pane';
import { flagsOf, inOrder, type Server, type Session, type Target } from './server';
import { LAYOUTS, Window } from './window';

interface Call extends ParsedArgs {
  readonly process: Process;
  readonly server: Server;
  target(): Target;
}

/** Gives the lines that it prints. */
type Command = (call: Call) => string[] | void;

const directionOf = ({ has }: Call) => (['L', 'R', 'U', 'D'] as const).find(has);

function openPane({ server, process, operands, value }: Call): Pane {
  return server.open({ words: operands, cwd: normalizePath(value('c') || '.', process.cwd) });
}

function demandTerminal({ process }: Call): void {
  if (process.env.TMUX) refuse('sessions should be nested with care, unset $TMUX to force');
  if (!process.tty || !process.stdin.isTerminal) refuse('open terminal failed: not a terminal');
}

function attach(call: Call, session: Session): void {
  const { server, process } = call;
  demandTerminal(call);
  if (call.has('d')) session.clients.clear();
  for (const { clients } of server.sessions) clients.delete(process);
  session.clients.add(process);
  server.sessions = [...server.sessions.filter((each) => each !== session), session];
}

function freeName({ server }: Call, wanted: string): string {
  const name = wanted.replace(/[.:]/g, '_');
  return server.sessions.some((each) => each.name === name) ? refuse(`duplicate session: ${name}`) : name;
}

function newSession(call: Call): void {
  const { server, process, has, value } = call;
  let session = server.sessions.find(({ name }) => has('A') && name === value('s'));
  if (!has('d')) demandTerminal(call);
  if (!session) {
    const number = server.nextSession++;
    const name = freeName(call, value('s') ?? `${number}`);
    session = {
      name,
      created: unixNow(process),
      windows: [new Window(0, openPane(call), value('n'))],
      width: 80,
      height: 24,
      clients: new Set(),
    };
    server.sessions.push(session);
  }
  if (!has('d')) attach(call, session);
}

function show(session: Session, window: Window): void {
  session.windows = [window, ...session.windows.filter((each) => each !== window)];
}

const turn =
  (to: 'next' | 'previous' | 'last'): Command =>
  ({ target }) => {
    const { session, window } = target();
    const all = inOrder(session);
    if (all.length === 1) refuse(`no ${to} window`);
    show(
      session,
      (to === 'last'
        ? session.windows[1]
        : all.at((all.indexOf(window) + (to === 'next' ? 1 : -1)) % all.length)) as Window,
    );
  };

const kill =
  (kind: keyof Target): Command =>
  ({ server, target }) => {
    const doomed = target()[kind];
    server.close((place) => place[kind] === doomed);
  };

function setOption({ server, target, operands: [name, value] }: Call): void {
  if (name === 'prefix') {
    server.prefix = keyOf(value ?? '').length === 1 ? keyOf(value ?? '') : refuse(`bad key: ${value ?? ''}`);
    return;
  }
  if (name !== 'synchronize-panes') refuse(`option is not simulated: ${name}`);
  if (value !== undefined && value !== 'on' && value !== 'off') refuse(`bad value: ${value}`);
  const { window } = target();
  window.synchronized = value === undefined ? !window.synchronized : value === 'on';
}

/** The synopsis says which options a command takes; behind it stands its short name. */
const COMMANDS = verbTable<Command>({
  'new-session [-Ad] [-c start-directory] [-n window-name] [-s session-name] [command...]  new': newSession,
  'attach-session [-d] [-t target-session]  attach': (call) => attach(call, call.target().session),
  'detach-client  detach': ({ process, target }) => {
    const { clients } = target().session;
    if (clients.size === 0) refuse('no current client');
    if (!clients.delete(process)) clients.clear();
  },
  'has-session [-t target-session]  has': ({ target }) => void target(),
  'list-sessions  ls': ({ server, process }) =>
    server.sessions
      .map(
        ({ name, windows, created, clients }) =>
          `${name}: ${windows.length} windows (created ${formatDate(process, created, '%a %b %e %T %Y')})${clients.size > 0 ? ' (attached)' : ''}`,
      )
      .sort(),
  'rename-session [-t target-session] new-name  rename': (call) => {
    call.target().session.name = freeName(call, call.operands[0] ?? '');
  },
  'kill-server': ({ server }) => server.close(() => true),
  'kill-session [-t target-session]': kill('session'),
  'kill-window [-t target-window]  killw': kill('window'),
  'kill-pane [-t target-pane]  killp': kill('pane'),
  'new-window [-d] [-c start-directory] [-n window-name] [-t target-session] [command...]  neww': (call) => {
    const { session } = call.target();
    const gap = inOrder(session).findIndex(({ index }, at) => index !== at);
    const window = new Window(gap < 0 ? session.windows.length : gap, openPane(call), call.value('n'));
    if (call.has('d')) session.windows.push(window);
    else show(session, window);
  },
  'select-window [-t target-window]  selectw': ({ target }) => show(target().session, target().window),
  'next-window [-t target-session]  next': turn('next'),
  'previous-window [-t target-session]  prev': turn('previous'),
  'last-window [-t target-session]  last': turn('last'),
  'rename-window [-t target-window] new-name  renamew': ({ target, operands }) => {
    target().window.title = operands[0];
  },
  'list-windows [-t target-session]  lsw': ({ target }) => {
    const { session } = target();
    return inOrder(session).map(
      (each) =>
        `${each.index}: ${each.name}${flagsOf(session, each)} (${each.panes.length} panes) [${session.width}x${session.height}]`,
    );
  },
  'split-window [-dhv] [-c start-directory] [-t target-pane] [command...]  splitw': (call) => {
    const { window, pane } = call.target();
    if (pane.area[call.has('h') ? 'width' : 'height'] < 3) refuse('no space for new pane');
    const fresh = openPane(call);
    window.split(pane, fresh, call.has('h'));
    if (!call.has('d')) window.select(fresh);
  },
  'select-pane [-DLRU] [-t target-pane]  selectp': (call) => {
    const [{ window, pane }, direction] = [call.target(), directionOf(call)];
    window.zoomed = false;
    call.server.arrange();
    window.select(direction ? window.neighbour(pane, direction) : pane);
  },
  'resize-pane [-DLRUZ] [-t target-pane] [adjustment]  resizep': (call) => {
    const [{ window, pane }, direction] = [call.target(), directionOf(call)];
    if (direction) window.resize(pane, direction, Number(call.operands[0] ?? 1) || refuse('adjustment invalid'));
    if (!call.has('Z')) return;
    window.select(pane);
    window.zoomed = !window.zoomed && window.panes.length > 1;
  },
  'list-panes [-t target-window]  lsp': ({ target }) => {
    const { panes, active } = target().window;
    return panes.map(
      ({ id, area }, at) => `${at}: [${area.width}x${area.height}] %${id}${id === active.id ? ' (active)' : ''}`,
    );
  },
  'select-layout [-t target-window] layout-name  selectl': ({ target, operands: [name] }) => {
    const preset = LAYOUTS.findIndex((each) => each.startsWith(name ?? ''));
    target().window.layOut(preset < 0 ? refuse(`can't set layout: ${name}`) : preset);
  },
  'next-layout [-t target-window]  nextl': ({ target }) => target().window.layOut(target().window.preset + 1),
  'send-keys [-l] [-t target-pane] [key...]  send': ({ target, operands, has }) =>
    target().window.type(target().pane, (has('l') ? operands : operands.map(keyOf)).join('')),
  'capture-pane [-p] [-S start-line] [-t target-pane]  capturep': ({ target, has, value }) => {
    if (!has('p')) refuse('buffers are not simulated: use -p');
    const { history, rows } = target().pane.screen;
    const start = value('S') === '-' ? 0 : history.length + (Number(value('S')) || 0);
    return [...history, ...rows].slice(Math.max(0, start)).map(rowText);
  },
  'copy-mode [-t target-pane]': ({ target }) => {
    target().pane.scrolled = 0;
  },
  'set-option [-gw] [-t target-window] option [value]  set': setOption,
  'set-window-option [-g] [-t target-window] option [value]  setw': setOption,
  'list-keys  lsk': () =>
    Object.entries(BINDINGS).map(([key, command]) => `bind-key -T prefix ${key.padEnd(8)} ${command}`),
  'list-commands  lscm': (): string[] =>
    Object.entries(COMMANDS)
      .map(([name, { help, operands }]) => `${name}${help && ` (${help})`} ${operands}`)
      .sort(),
});

export function findCommand(typed: string) {
  const all = Object.entries(COMMANDS).map(([name, verb]) => ({ name, ...verb }));
  const exact = all.find(({ name, help }) => name === typed || (help !== '' && help === typed));
  const fitting = exact ? [exact] : all.filter(({ name }) => name.startsWith(typed));
  if (fitting.length > 1)
    refuse(
      `ambiguous command: ${typed}, could be: ${fitting
        .map(({ name }) => name)
        .sort()
        .join(', ')}`,
    );
  return fitting[0] ?? refuse(`unknown command: ${typed}`);
}

/** Runs commands with `;` between them. Gives what they print; throws CommandError. */
export function runCommands(server: Server, process: Process, [typed, ...words]: readonly string[]): string[] {
  if (typed === undefined) return [];
  const { name, operands: synopsis, run } = findCommand(typed);
  const end = [...words, ';'].indexOf(';');
  const usage = `usage: ${name} ${synopsis}`;
  const option = /\[-(\w+)( [\w-]+)?\]/g;
  const options = letters(
    [...synopsis.matchAll(option)].map(([, flags, value]) => flags + (value ? ':' : '')).join(''),
  );
  const [least, most] = operandCount(synopsis.replace(option, ''));
  const kind = /target-(\w+)/.exec(synopsis)?.[1] as keyof Target;
  try {
    const given = readOptions(words.slice(0, end), options, bsd, 'first');
    if (given.operands.length < least || given.operands.length > most) refuse(usage);
    const lines =
      run({ ...given, server, process, target: () => server.find(process, given.value('t') ?? '', kind) }) ?? [];
    server.arrange();
    return [...lines, ...runCommands(server, process, words.slice(end + 1))];
  } catch (error) {
    if (error instanceof UsageError) refuse(`tmux: ${error.message}\n${usage}`);
    throw error;
  }
}
