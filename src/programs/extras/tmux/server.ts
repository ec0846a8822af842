import { boundProcess } from '../../../shell/bound';
import { Waiters } from '../../../shell/openfile';
import type { Process } from '../../../shell/process';
import type { RunningProcess } from '../../../shell/running';
import { refuse } from '../../kit/errors';
import { type Launch, Pane } from './pane';
import type { Window } from './window';

export interface Session {
  name: string;
  /** Unix ms. */
  readonly created: number;
  /** The current one first, then the one that was current before it. */
  windows: Window[];
  width: number;
  height: number;
  /** The terminals that show it. */
  readonly clients: Set<Process>;
}

export interface Target {
  readonly session: Session;
  readonly window: Window;
  readonly pane: Pane;
}

export const inOrder = ({ windows }: Session) => windows.toSorted((a, b) => a.index - b.index);
export const flagsOf = ({ windows }: Session, window: Window) =>
  `${'*-'[windows.indexOf(window)] ?? ''}${window.zoomed ? 'Z' : ''}`;
export const socketOf = ({ credentials }: Process) => `/tmp/tmux-${credentials.uid}/default`;

/** Like shells, servers are processes beside the world: they end with their machine's power, and with the page. */
const servers = new WeakMap<RunningProcess, Server>();

export function findServer(process: Process): Server | undefined {
  return [...boundProcess(process).running.table.processes]
    .filter(
      ({ machineName, credentials, ending }) =>
        !ending && machineName === process.machineName && credentials.uid === process.credentials.uid,
    )
    .flatMap((each) => servers.get(each) ?? [])[0];
}

/** Holds one user's sessions on one machine. */
export class Server {
  /** The one that was used last comes last. */
  sessions: Session[] = [];
  readonly changed = new Waiters();
  prefix = '\x02';
  nextSession = 0;
  #nextPane = 0;
  readonly #process: RunningProcess;

  constructor(client: Process) {
    const { running } = boundProcess(client);
    const serve = async (own: Process) => {
      while (this.sessions.length > 0) await boundProcess(own).wait(this.changed);
      return 0;
    };
    this.#process = running.table.fork(running, serve, { tty: null, fds: new Map(), group: 'new' });
    this.#process.env.TMUX = `${socketOf(client)},${this.#process.pid},0`;
    this.#process.atEnd.push(() => this.close(() => true));
    servers.set(this.#process, this);
  }

  get #places(): Target[] {
    return this.sessions.flatMap((session) =>
      session.windows.flatMap((window) => window.panes.map((pane) => ({ session, window, pane }))),
    );
  }

  open(launch: Launch): Pane {
    const pane = new Pane(this.#nextPane++, this.#process, launch, () => this.changed.wake());
    pane.process.atEnd.push(() => this.close((each) => each.pane === pane));
    return pane;
  }

  /** Closes panes; windows and sessions go with their last one. */
  close(which: (place: Target) => boolean): void {
    for (const { session, window, pane } of this.#places.filter(which)) {
      window.remove(pane);
      pane.hangUp();
      session.windows = session.windows.filter(({ panes }) => panes.length > 0);
    }
    this.sessions = this.sessions.filter(({ windows }) => windows.length > 0);
    this.arrange();
  }

  arrange(): void {
    for (const { windows, width, height } of this.sessions) for (const window of windows) window.arrange(width, height);
    this.changed.wake();
  }

  /** What `session:window.pane`, a part of it or `%id` means to a client. A single word is first taken for a `kind`. */
  find(client: Process, text: string, kind: keyof Target): Target {
    const byId = (id?: string) => this.#places.find(({ pane }) => `%${pane.id}` === id);
    if (text.startsWith('%')) return byId(text) ?? refuse(`can't find pane: ${text}`);
    const inside = byId(client.env.TMUX_PANE);
    if (inside && text === '') return inside;
    const own =
      this.sessions.find(({ clients }) => clients.has(client)) ??
      inside?.session ??
      this.sessions.at(-1) ??
      refuse('no current target');
    const sessionOf = (word: string) =>
      this.sessions.find(({ name }) => name === word) ?? this.sessions.find(({ name }) => name.startsWith(word));
    const windowOf = ({ windows }: Session, word: string) =>
      windows.find(({ index, name }) => ['', `${index}`, name].includes(word));
    let [, first, second = '', third] = /^(?:([^:]*):)?([^.]*)(?:\.(.*))?$/s.exec(text) ?? [];
    if (first === undefined && second !== '') {
      if (kind === 'pane' && third === undefined && own.windows[0]?.panes[Number(second)])
        [second, third] = ['', second];
      else if (kind === 'session' || !windowOf(own, second)) [first, second] = [second, ''];
    }
    const session = first
      ? (sessionOf(first) ?? refuse(`can't find ${text.includes(':') ? 'session' : kind}: ${first}`))
      : own;
    const window = windowOf(session, second) ?? refuse(`can't find window: ${second}`);
    const { panes, active } = window;
    const pane = third ? panes[third === '+' ? (panes.indexOf(active) + 1) % panes.length : Number(third)] : active;
    return { session, window, pane: pane ?? refuse(`can't find pane: ${third}`) };
  }
}
