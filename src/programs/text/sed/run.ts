import { entryOf } from '../../../kernel/records';
import { bytesOf } from '../../../machine/bytes';
import { holding, ITEM } from '../../../shell/memory';
import { matchesIn, posixRegex } from '../../../shell/posix-regex';
import type { Output } from '../../../shell/process';
import type { LineReader } from '../../kit/lines';
import { ScriptError } from './parse';
import type { Address, Command, Pattern, Piece, Substitution } from './script';

/** sed's input files, and its position in them. */
export interface Source {
  /** The next file's lines, or null. `name` is what `F` prints. */
  open(): Promise<{ readonly name: string; readonly lines: LineReader } | null>;
}

/** What the script reaches of the world outside. */
export interface Surroundings {
  readonly out: Sink;
  /** The output of a name that `w` gives. */
  file(name: string): Sink;
  /** Whole text for `r`, or null. */
  read(name: string): Promise<string | null>;
  /** Lines for `R`, one after the other. */
  lines(name: string): Promise<LineReader | null>;
  shell(command: string): Promise<string>;
  /** Lets others run, and time pass. */
  pause(): Promise<void>;
}

/** An output that adds the newline that the last line lacked, once more follows. */
export class Sink {
  #lacksSeparator = false;
  constructor(
    readonly output: Pick<Output, 'write'>,
    readonly separator: string,
  ) {}

  async line(text: string, terminated = true): Promise<void> {
    await this.raw(terminated ? text + this.separator : text);
    this.#lacksSeparator = !terminated;
  }

  async raw(text: string): Promise<void> {
    if (text === '') return;
    const missing = this.#lacksSeparator ? this.separator : '';
    this.#lacksSeparator = false;
    await this.output.write(missing + text);
  }
}

export interface Settings {
  readonly quiet: boolean;
  readonly separate: boolean;
  readonly separator: string;
  /** Width at which `l` breaks lines. */
  readonly width: number;
}

/** The state of a running script. */
export class Run {
  #space = '';
  #hold = '';
  #terminated = true;
  #number = 0;
  /** Commands since the last line was read. */
  #done = 0;
  #file = '-';
  /** The file that is read now; the line ahead may come from the next one. */
  #name = '-';
  #status = 0;
  #substituted = false;
  #last: Pattern | null = null;
  #current: LineReader | null = null;
  #ahead: { readonly text: string; readonly terminated: boolean; readonly file: string } | null = null;
  #queue: (() => Promise<void>)[] = [];
  /** Ranges that have begun: their last line, or true where a match ends them. */
  readonly #ranges = new Map<Command, number | true>();
  readonly #labels: ReadonlyMap<string, number>;
  readonly #readers = new Map<string, LineReader | null>();

  constructor(
    readonly commands: readonly Command[],
    readonly source: Source,
    readonly around: Surroundings,
    readonly settings: Settings,
  ) {
    this.#labels = new Map(commands.flatMap((command, i) => (command.letter === ':' ? [[command.text, i]] : [])));
  }

  /** Runs the script over all lines. Gives the exit status that `q` or `Q` asked for. */
  async all(): Promise<number> {
    let keeps = false;
    for (;;) {
      if (!keeps && !(await this.#readLine())) return 0;
      keeps = false;
      const outcome = await this.#cycle();
      if (outcome !== 'Q' && outcome !== 'deleted' && outcome !== 'restart') {
        if (!this.settings.quiet) await this.around.out.line(this.#space, this.#terminated);
      }
      await this.#flushQueue();
      if (outcome === 'q' || outcome === 'Q') return this.#status;
      keeps = outcome === 'restart';
    }
  }

  async #peek(): Promise<boolean> {
    while (!this.#ahead) {
      const line = await this.#current?.next();
      if (line !== null && line !== undefined) {
        this.#ahead = { text: line, terminated: this.#current?.terminated ?? true, file: this.#name };
        return true;
      }
      const next = await this.source.open();
      if (!next) return false;
      this.#current = next.lines;
      this.#name = next.name;
    }
    return true;
  }
  async #readLine(): Promise<boolean> {
    if (!(await this.#peek()) || !this.#ahead) return false;
    this.#space = this.#ahead.text;
    this.#terminated = this.#ahead.terminated;
    this.#file = this.#ahead.file;
    this.#ahead = null;
    this.#number++;
    this.#done = 0;
    return true;
  }

  async #flushQueue(): Promise<void> {
    const queue = this.#queue;
    this.#queue = [];
    for (const print of queue) await print();
  }

  #regex(pattern: Pattern, flags = ''): RegExp {
    const meant = pattern.text === '' ? this.#last : pattern;
    if (!meant) throw new ScriptError('-e expression #1, char 0: no previous regular expression');
    this.#last = meant;
    return posixRegex(meant.text, meant.options, flags);
  }

  async #matches(address: Address): Promise<boolean> {
    switch (address.kind) {
      case 'line':
        return this.#number === address.number;
      case 'last':
        return !(await this.#peek());
      case 'step':
        return address.step > 0
          ? this.#number >= address.first && (this.#number - address.first) % address.step === 0
          : this.#number === address.first;
      case 'match':
        return this.#regex(address.pattern).test(this.#space);
      default:
        return false;
    }
  }

  async #selected(command: Command): Promise<boolean> {
    const { from, to } = command;
    if (!from) return true;
    if (!to) return this.#matches(from);
    let state = this.#ranges.get(command);
    // `0,/x/` has begun before the first line, so that this one can end it.
    if (state === undefined && from.kind === 'line' && from.number === 0 && this.#number === 1) state = true;
    if (state === undefined) {
      if (!(await this.#matches(from))) return false;
      const end = this.#rangeEnd(to);
      if (end === true || end > this.#number) this.#ranges.set(command, end);
      return true;
    }
    if (typeof state === 'number') {
      if (this.#number >= state) this.#ranges.delete(command);
      // A line that came while the range wasn't looked at may already be behind its end.
      return this.#number <= state || (await this.#matches(from));
    }
    if (await this.#matches(to)) this.#ranges.delete(command);
    else this.#ranges.set(command, true);
    return true;
  }

  #rangeEnd(to: Address): number | true {
    if (to.kind === 'line') return to.number;
    if (to.kind === 'more') return this.#number + to.number;
    if (to.kind === 'multiple')
      return to.number > 0 ? (Math.floor(this.#number / to.number) + 1) * to.number : this.#number;
    return true;
  }

  /** Runs the script on one pattern space. */
  async #cycle(): Promise<'done' | 'deleted' | 'restart' | 'q' | 'Q'> {
    const { out } = this.around;
    this.#substituted = false;
    for (let i = 0; i < this.commands.length; i++) {
      // A loop that never ends can be interrupted.
      if (++this.#done % 1_000 === 0) await this.around.pause();
      holding(this.#space.length + this.#hold.length + 4 * ITEM * this.#queue.length);
      const command = this.commands[i] as Command;
      if ((await this.#selected(command)) === command.negated) {
        if (command.letter === '{') i = command.end - 1;
        continue;
      }
      switch (command.letter) {
        case '=':
          await out.raw(`${this.#number}\n`);
          break;
        case 'a':
          this.#queue.push(() => out.raw(command.text));
          break;
        case 'i':
          await out.raw(command.text);
          break;
        case 'c':
          if (!command.to || command.negated || !this.#ranges.has(command)) await out.raw(command.text);
          return 'deleted';
        case 'd':
          return 'deleted';
        case 'D': {
          const end = this.#space.indexOf('\n');
          if (end < 0) return 'deleted';
          this.#space = this.#space.slice(end + 1);
          return 'restart';
        }
        case 'e':
          if (command.text === '') this.#space = (await this.around.shell(this.#space)).replace(/\n$/, '');
          else await out.raw(await this.around.shell(command.text));
          break;
        case 'F':
          await out.raw(`${this.#file}\n`);
          break;
        case 'g':
          this.#space = this.#hold;
          break;
        case 'G':
          this.#space += `\n${this.#hold}`;
          break;
        case 'h':
          this.#hold = this.#space;
          break;
        case 'H':
          this.#hold += `\n${this.#space}`;
          break;
        case 'x':
          [this.#space, this.#hold] = [this.#hold, this.#space];
          break;
        case 'l':
          await out.raw(unambiguous(this.#space, command.number ?? this.settings.width));
          break;
        case 'n':
          if (!(await this.#peek())) return this.settings.quiet ? 'Q' : 'q';
          if (!this.settings.quiet) await out.line(this.#space, this.#terminated);
          await this.#flushQueue();
          await this.#readLine();
          break;
        case 'N': {
          if (!(await this.#peek())) return 'q';
          const before = this.#space;
          await this.#flushQueue();
          await this.#readLine();
          this.#space = `${before}\n${this.#space}`;
          break;
        }
        case 'p':
          await out.line(this.#space, this.#terminated);
          break;
        case 'P':
          await out.line(this.#space.split('\n', 1)[0] as string);
          break;
        case 'q':
        case 'Q':
          this.#status = command.number ?? 0;
          return command.letter;
        case 'r':
          this.#queue.push(async () => out.raw((await this.around.read(command.text)) ?? ''));
          break;
        case 'R':
          await this.#queueLine(command.text);
          break;
        case 's':
          await this.#substitute(command.substitution as Substitution);
          break;
        case 'w':
          await this.around.file(command.text).line(this.#space, this.#terminated);
          break;
        case 'W':
          await this.around.file(command.text).line(this.#space.split('\n', 1)[0] as string);
          break;
        case 'y':
          this.#space = [...this.#space].map((character) => command.table?.get(character) ?? character).join('');
          break;
        case 'z':
          this.#space = '';
          break;
        case 'T':
        case 't':
        case 'b': {
          const jumps = command.letter === 'b' || this.#substituted === (command.letter === 't');
          if (command.letter !== 'b') this.#substituted = false;
          if (jumps) i = command.text === '' ? this.commands.length : (this.#labels.get(command.text) as number);
          break;
        }
      }
    }
    return 'done';
  }

  async #queueLine(name: string): Promise<void> {
    if (!this.#readers.has(name)) this.#readers.set(name, await this.around.lines(name));
    const line = await this.#readers.get(name)?.next();
    if (line !== null && line !== undefined) this.#queue.push(() => this.around.out.line(line));
  }

  async #substitute(substitution: Substitution): Promise<void> {
    const { number, isGlobal, replacement } = substitution;
    const regex = this.#regex(substitution.pattern, 'g');
    let out = '';
    let at = 0;
    let count = 0;
    let replaced = false;
    for (const match of matchesIn(regex, this.#space)) {
      if (++count < number) continue;
      out += this.#space.slice(at, match.index) + replacementText(replacement, match);
      at = match.index + match[0].length;
      replaced = true;
      if (!isGlobal) break;
    }
    if (!replaced) return;
    this.#space = out + this.#space.slice(at);
    this.#substituted = true;
    if (substitution.runs) this.#space = (await this.around.shell(this.#space)).replace(/\n$/, '');
    if (substitution.prints) await this.around.out.line(this.#space, this.#terminated);
    if (substitution.file !== null) await this.around.file(substitution.file).line(this.#space, this.#terminated);
  }
}

/** What `s` puts in the place of a match, with the case that `\U` and its like ask for. */
function replacementText(pieces: readonly Piece[], match: RegExpExecArray): string {
  let out = '';
  let all = '';
  let next = '';
  for (const piece of pieces) {
    if (piece.kind === 'case') {
      if (/[ul]/.test(piece.letter)) next = piece.letter;
      else {
        all = piece.letter === 'E' ? '' : piece.letter;
        next = '';
      }
      continue;
    }
    let text = piece.kind === 'text' ? piece.text : (match[piece.number] ?? '');
    if (text === '') continue;
    if (all !== '') text = all === 'U' ? text.toUpperCase() : text.toLowerCase();
    if (next !== '')
      text = (next === 'u' ? text.charAt(0).toUpperCase() : text.charAt(0).toLowerCase()) + text.slice(1);
    next = '';
    out += text;
  }
  return out;
}

const named: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
};

/** A text as `l` shows it: nothing invisible, broken into lines. */
function unambiguous(text: string, width: number): string {
  const shown = [...bytesOf(text)].map((byte) => {
    const character = String.fromCharCode(byte);
    return (
      entryOf(named, character) ?? (byte >= 32 && byte < 127 ? character : `\\${byte.toString(8).padStart(3, '0')}`)
    );
  });
  let out = '';
  let column = 0;
  for (const part of shown) {
    if (width > 1 && column + part.length > width - 1) {
      out += '\\\n';
      column = 0;
    }
    out += part;
    column += part.length;
  }
  return `${out}$\n`;
}
