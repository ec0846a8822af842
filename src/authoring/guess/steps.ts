/** Turns what the guessers have found into steps, and marks the guesses that the text's structure leaves open. */

import type { Part, Role } from '../build/command';
import { unevenPreparations } from '../build/notes';
import { accountOpenedBy } from '../build/script-form';
import { DOUBTS, type Reading, type StepContent } from '../explicit/model';
import { newStep } from '../explicit/print';
import { readWords } from '../explicit/words';
import { type Cast, machineOf } from './cast';
import { directionIn } from './directions';
import type { Entry } from './entries';
import type { Command, Passage } from './exercise';
import { ALL_NODES } from './prompt';
import { isSameOnAnyNode } from './settle';

/** The author shows that the command fails. */
const SHOWN_ERROR = /^\s*(error|.*: error)\b|\b(failed|refused|denied|timed out|no such)\b/im;
/** Without prompts, only its looks have told such a line from a command. */
const MAY_BE_TYPED = /^(?!success$)[a-z./][\w./+-]*( |$)/;

const PATH = /(?<![\w/:.])(?:\/[\w.@-]*\w){2,}(?![\w/])/g;

const trimmed = (lines: readonly string[]) =>
  lines.slice(
    Math.max(
      0,
      lines.findIndex((line) => line.trim()),
    ),
    lines.findLastIndex((line) => line.trim()) + 1,
  );

const textOf = (lines: readonly string[]) =>
  trimmed(lines)
    .map((line) => line.trimEnd())
    .join('\n');

const isSameText = (one: readonly string[], other: readonly string[]) => textOf(one) === textOf(other);

const languageOf = ({ info }: Part) => /^[\w+-]+/.exec(info)?.[0] ?? 'text';

const contentOf = (entry: Entry, reading: Reading): StepContent => ({
  ...newStep(entry.command, reading),
  comments: entry.comments,
  input: [...entry.input, ...entry.answers],
  output: trimmed(entry.output),
});

/** Takes an exercise's parts from top to bottom. */
export class StepGuesser {
  readonly #commands: readonly Command[];
  readonly #uneven: ReadonlySet<unknown>;
  readonly #changesUser: boolean;
  #role?: Role;

  /** `strays` are the lines that look like commands, and weren't read as any. */
  constructor(
    readonly passages: readonly Passage[],
    readonly cast: Cast,
    readonly strays: readonly number[],
  ) {
    this.#commands = passages.flatMap(({ commands }) => commands);
    this.#uneven = new Set([...unevenPreparations(this.#commands, cast.nodes).values()].flat());
    this.#changesUser = this.#commands.some(({ command }) => accountOpenedBy(command));
  }

  /** For something that isn't played. Its machines matter only if the author has it played after all. */
  shown(line: number, words: string, hosts: readonly string[] = []): Reading {
    const said = directionIn(words, this.cast)?.machines.filter((machine) => this.#isMachine(machine));
    const before = this.#commands.findLast((command) => command.line <= line)?.machines.slice(0, 1);
    const machines = [this.#prompted(hosts), said, before].find((each) => each?.length);
    return { action: 'show', machines: machines ?? this.cast.nodes.slice(0, 1), doubts: ['run'] };
  }

  aside(entry: Entry, lead: string): StepContent {
    return contentOf(entry, this.shown(entry.line, lead, entry.hosts));
  }

  /** A command, and the file that it writes, unless a later block has just that text. */
  played(command: Command, part: Part): StepContent[] {
    const { file, output } = command;
    const reading = this.#readingOf(command, part);
    if (!file) return [contentOf(command, reading)];

    const opening = contentOf(command, { ...reading, action: 'run', doubts: [] });
    if (this.#blockWithTextOf(command)) return [opening];

    const isShown = part.kind === 'code' && isSameText(output, file.lines);
    const writing = this.#writing(command, { ...reading, isHidden: !isShown });
    return [isShown ? { ...opening, output: [] } : opening, writing];
  }

  /** `lead` is the paragraph before the block. */
  block({ part, commands }: Passage, asides: readonly Entry[], lead: string): StepContent[] {
    const shown = newStep(part.lines.join('\n'), this.shown(part.line, lead), languageOf(part));
    const { stated } = readWords(part.info);
    const text = {
      ...shown,
      language: /^(sh|bash|shell|console|input)$/.test(shown.language) ? 'text' : shown.language,
    };
    const certain = { ...text, reading: { ...shown.reading, doubts: [] } };

    const writers = this.#commands.filter((command) => command.file?.shown === part.lines);
    if (writers.length > 0) {
      const writing = (command: Command, isHidden: boolean) =>
        this.#writing(command, { ...this.#readingOf(command, part), isHidden }, shown.language);

      const exact = writers.find((command) => this.#blockWithTextOf(command));
      return exact ? [writing(exact, false)] : [certain, ...commands.map((command) => writing(command, true))];
    }

    if (commands.length + asides.length === 0) {
      if (stated.file?.startsWith('/'))
        return [{ ...shown, reading: { ...shown.reading, action: 'run', doubts: ['machine'], ...stated } }];

      const input = this.#commands.findLast(({ line }) => line < part.line)?.input ?? [];
      if (part.lines.every((line) => !line.trim() || input.includes(line))) return [certain];

      // With its path at hand, one answer has the block written.
      return [{ ...text, reading: { ...text.reading, file: lead.match(PATH)?.at(-1) } }];
    }

    const found = [
      ...commands.map((command) => ({ line: command.line, steps: this.played(command, part) })),
      ...asides.map((entry) => ({ line: entry.line, steps: [this.aside(entry, lead)] })),
    ];
    return found.sort((one, other) => one.line - other.line).flatMap(({ steps }) => steps);
  }

  #blockWithTextOf({ file }: Command): Part | undefined {
    const isOnlyWriter = this.#commands.filter((each) => each.file?.shown === file?.shown).length === 1;
    const part = this.passages.find((each) => each.part.lines === file?.shown)?.part;
    return file && part && isOnlyWriter && isSameText(part.lines, file.lines) ? part : undefined;
  }

  #writing({ command, file }: Command, reading: Reading, language = 'text'): StepContent {
    const user = reading.user || this.#changesUser ? (/^sudo (?!-)/.test(command) ? 'root' : reading.user) : undefined;
    return newStep(file?.lines.join('\n') ?? '', { file: file?.path, ...reading, user }, language);
  }

  #isMachine(name: string): boolean {
    return [...this.cast.nodes, ...this.cast.machines.values()].includes(name);
  }

  #prompted(hosts: readonly string[]): string[] {
    return hosts.flatMap((host) => (host === ALL_NODES ? this.cast.nodes : machineOf(host, this.cast)));
  }

  #readingOf(command: Command, part: Part): Reading {
    const { hosts, machines, role, candidates, user, output, line, file } = command;
    const { machines: named, file: path, ...stated } = readWords(part.info).stated;
    const given = hosts.length === 0 && named?.every((name) => this.#isMachine(name)) ? named : undefined;

    const chosen = role === this.#role ? 'same' : role?.name;
    const open = candidates && this.cast.nodes.length > 1 ? 'any' : undefined;
    const node = role ? chosen : open;
    this.#role = role ?? this.#role;

    const mayFail = !file && (command.mayFail || SHOWN_ERROR.test(output.join('\n')));
    const next = this.#commands.find((each) => each.line > line)?.line ?? Number.POSITIVE_INFINITY;
    const hidesCommand =
      (command.isBare && output.some((each) => MAY_BE_TYPED.test(each))) ||
      this.strays.some(
        (at) => at >= line - command.comments.length && at < Math.min(next, part.line + part.lines.length),
      );

    const hasChoice = new Set([...this.cast.nodes, ...this.cast.machines.values()]).size > 1;
    const isPrompted = this.#prompted(hosts).join() === machines.join() && !this.#uneven.has(command);
    const isDoubted = {
      run: !stated.action && (part.kind === 'prose' || mayFail || (hidesCommand && !file)),
      machine: hasChoice && !given && !isPrompted && !isSameOnAnyNode(command.command),
      write: false,
    };

    return {
      action: mayFail ? 'may-fail' : 'run',
      machines: given ?? machines,
      node: given ? undefined : node,
      user: user === 'root' && !this.#changesUser ? undefined : user,
      // A prompt may show an account that only the author's machine has.
      orRoot: user !== 'root' && !stated.user,
      doubts: DOUBTS.filter((doubt) => isDoubted[doubt]),
      ...stated,
      ...(file && path?.startsWith('/') && { file: path }),
    };
  }
}
