import { boundProcess } from '../../../shell/bound';
import type { Process, Tty } from '../../../shell/process';
import { CommandError } from '../../kit/errors';
import { cut, displayWidth, fill } from '../../kit/width';
import { unixNow } from '../../system/coreutils/common';
import { formatDate } from '../../system/coreutils/dates';
import { runCommands } from './commands';
import { BINDINGS, keyOf } from './keys';
import type { Pane } from './pane';
import { windowRows, YELLOW } from './picture';
import { flagsOf, inOrder, type Server, type Session } from './server';
import type { Window } from './window';

const KEY = /\x1b\[200~.*?\x1b\[201~|\x1b\[[\d;]*[@-~]|./gsu;
const MINUTE = 60_000;

/** Something asked in the status line. `oneKey`: without waiting for Enter. */
interface Question {
  readonly label: string;
  readonly oneKey?: boolean;
  readonly command: (answer: string) => string[];
}

class Detached extends Error {}

const wordsOf = (line: string) =>
  (line.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));

/** Shows a session on a terminal, and hands the keys on. */
export class Client {
  #drawn: string[] = [];
  #afterPrefix = false;
  #question: Question | null = null;
  #answer = '';
  #message = '';

  constructor(
    private readonly process: Process,
    private readonly tty: Tty,
    private readonly server: Server,
  ) {}

  get session(): Session | undefined {
    return this.server.sessions.find(({ clients }) => clients.has(this.process));
  }

  /** Until it is detached, or its session has ended. */
  async run(first: Session): Promise<void> {
    const { process, tty, server } = this;
    let last = first;
    const paint = async (branch: Process) => {
      for (let session = this.session; session; session = this.session) {
        last = session;
        const news = this.#news(session);
        if (news) await branch.stdout.write(news);
        else await boundProcess(branch).wait(server.changed, branch.world.now + MINUTE - (unixNow(branch) % MINUTE));
      }
      throw new Detached();
    };
    const listen = async (branch: Process) => {
      for (let keys = await branch.stdin.read(); keys !== null; keys = await branch.stdin.read()) {
        for (const [key] of keys.matchAll(KEY)) this.#press(key);
        this.#fit();
      }
      throw new Detached();
    };
    process.onSignal('WINCH', () => {
      this.#drawn = [];
      this.#fit();
    });
    tty.setRaw(true);
    try {
      this.#fit();
      await process.stdout.write('\x1b[?1049h');
      await process.concurrently([paint, listen]);
    } catch (error) {
      if (!(error instanceof Detached)) throw error;
    } finally {
      tty.setRaw(false);
    }
    const why = last.windows.length > 0 ? `detached (from session ${last.name})` : 'exited';
    await process.stdout.write(`\x1b[?2004l\x1b[?25h\x1b[?1049l[${why}]\n`);
  }

  /** A session has the size of the terminal that was used last. */
  #fit(): void {
    const { session, tty } = this;
    if (session) [session.width, session.height] = [tty.columns, Math.max(1, tty.rows - 1)];
    this.server.arrange();
  }

  #statusLine(session: Session): string {
    const {
      process,
      tty: { columns },
    } = this;
    const said = this.#question ? this.#question.label + this.#answer : this.#message;
    if (said) return YELLOW + fill(cut(said, columns), columns);
    const windows = inOrder(session).map((each) => `${each.index}:${each.name}${flagsOf(session, each) || ' '}`);
    const right = `"${process.machine.hostname.slice(0, 21)}" ${formatDate(process, unixNow(process), '%H:%M %d-%b-%y')}`;
    return `\x1b[30;42m${cut(fill(`[${session.name}] ${windows.join(' ')} `, columns - right.length) + right, columns)}`;
  }

  /** What has to be written for the terminal to show the session as it is now. */
  #news(session: Session): string {
    const { columns, rows } = this.tty;
    const window = session.windows[0] as Window;
    const { area, screen } = window.active;
    const shown = windowRows(window, Math.min(columns, session.width), session.height);
    const parts = Array.from(
      { length: rows },
      (_, y) => `\x1b[${y + 1};1H\x1b[K${y === rows - 1 ? this.#statusLine(session) : (shown[y] ?? '')}\x1b[m`,
    );
    const [y, x] = this.#question
      ? [rows - 1, displayWidth(this.#question.label + this.#answer)]
      : [area.y + screen.row, area.x + screen.column];
    const modes = ['?25', '?2004'].map((mode) => `\x1b[${mode}${screen.modes.has(mode) ? 'h' : 'l'}`);
    const cursor = `\x1b[${y + 1};${x + 1}H`;
    parts.push(...modes, cursor);
    const changed = parts.filter((part, at) => part !== this.#drawn[at]).join('');
    this.#drawn = parts;
    return changed && changed + cursor;
  }

  #press(key: string): void {
    const window = this.session?.windows[0];
    if (!window) return;
    const [afterPrefix, isPrefix] = [this.#afterPrefix, key === this.server.prefix];
    [this.#message, this.#afterPrefix] = ['', false];
    if (this.#question) this.#reply(this.#question, key);
    else if (isPrefix && !afterPrefix) this.#afterPrefix = true;
    else if (afterPrefix && !isPrefix) this.#bound(window, key);
    else if (window.active.scrolled !== null) scroll(window.active, key);
    else window.type(window.active, key);
  }

  #bound(window: Window, key: string): void {
    const [, line = ''] = Object.entries(BINDINGS).find(([name]) => keyOf(name) === key) ?? [];
    this.#answer = '';
    if (key === ':') this.#question = { label: ':', command: wordsOf };
    else if (line.startsWith('rename-'))
      this.#question = { label: `(${line}) `, command: (name) => (name ? [line, '--', name] : []) };
    else if (line.startsWith('kill-')) {
      const which = line === 'kill-pane' ? window.panes.indexOf(window.active) : window.name;
      this.#question = {
        label: `${line} ${which}? (y/n) `,
        oneKey: true,
        command: (answer) => (answer === 'y' ? [line] : []),
      };
    } else this.#command(wordsOf(line));
  }

  #reply({ oneKey, command }: Question, key: string): void {
    if (oneKey || key === '\r') {
      this.#question = null;
      this.#command(command(oneKey ? key : this.#answer));
    } else if (key === '\x1b' || key === '\x03') this.#question = null;
    else if (key === '\x7f') this.#answer = this.#answer.replace(/.$/u, '');
    else if (key >= ' ') this.#answer += key;
  }

  #command(words: readonly string[]): void {
    try {
      this.#message = runCommands(this.server, this.process, words).join(' ');
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      this.#message = error.message.replaceAll('\n', ' ');
    }
  }
}

function scroll(pane: Pane, key: string): void {
  const { height, history } = pane.screen;
  const [, rows = 0] =
    Object.entries({ Up: 1, Down: -1, PPage: height, NPage: -height }).find(([name]) => keyOf(name) === key) ?? [];
  pane.scrolled = 'q\r\x1b\x03'.includes(key)
    ? null
    : Math.max(0, Math.min(history.length, (pane.scrolled ?? 0) + rows));
}
