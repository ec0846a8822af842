/** A program's subcommands, keyed by their words: `start`, `device show`. The longest match wins. */
export type Verbs<Entry> = Readonly<Record<string, Entry>>;

/** A subcommand: its handler and its line in the usage text. */
export interface Verb<Run> {
  readonly run: Run;
  /** `UNIT...`, `<domain> [--inactive]`. */
  readonly operands: string;
  /** The help text. If empty, the usage text omits the subcommand. */
  readonly help: string;
}

/**
 * Declares subcommands by mapping usage lines to handlers: `{ 'start UNIT...  Start units': start, 'device show
 * [NAME]': show }`. The leading lower-case words are the name. Throws if a line has none.
 */
export function verbTable<Run>(lines: Readonly<Record<string, Run>>): Verbs<Verb<Run>> {
  return Object.fromEntries(
    Object.entries(lines).map(([line, run]) => {
      const [synopsis = '', help = ''] = line.split(/ {2,}(.*)/);
      const name = /^[a-z][\w-]*( [a-z][\w-]*(?= |$))*/.exec(synopsis)?.[0];
      if (name === undefined) throw new Error(`no command: ${line}`);
      return [name, { run, operands: synopsis.slice(name.length + 1), help }];
    }),
  );
}

/** The minimum and maximum number of operands that a synopsis allows. */
export function operandCount(operands: string): readonly [least: number, most: number] {
  const words = operands.match(/\[[^\]]*\]\S*|\S+/g) ?? [];
  const most = operands.includes('...') ? Number.POSITIVE_INFINITY : words.length;
  return [words.filter((word) => !word.startsWith('[')).length, most];
}

/** Formats the subcommand lines of a usage text. The help starts at `column`. */
export function verbLines(
  verbs: Verbs<Verb<unknown>>,
  column: number,
  { indent = '  ', withOperands = true } = {},
): string {
  return Object.entries(verbs)
    .filter(([, { help }]) => help !== '')
    .map(([name, { operands, help }]) => {
      const synopsis = `${indent}${name} ${withOperands ? operands : ''}`.trimEnd();
      return `${synopsis.length < column ? synopsis.padEnd(column) : `${synopsis}\n${' '.repeat(column)}`}${help}\n`;
    })
    .join('');
}

/** Whether subcommands can be abbreviated: not at all, or to any prefix (the first match wins). */
export type Spelling = 'whole' | 'first';

/** A matched subcommand: its full name, its table entry and the remaining arguments. */
export interface CalledVerb<Entry> {
  readonly name: string;
  readonly entry: Entry;
  readonly operands: readonly string[];
}

/** The words that can follow `typed`, for Tab completion. Empty if no subcommand continues. */
export function wordsAfter(names: readonly string[], typed: readonly string[], spelling: Spelling = 'whole'): string[] {
  const before = follow(names, typed, spelling);
  return before.length < typed.length ? [] : following(names, before);
}

function following(names: readonly string[], before: readonly string[]): string[] {
  const start = before.map((word) => `${word} `).join('');
  const next = names.flatMap((name) =>
    name.startsWith(start) ? [name.slice(start.length).split(' ', 1)[0] ?? ''] : [],
  );
  return [...new Set(next)];
}

/** Expands typed words to full subcommand words, stopping at the first that doesn't match. */
function follow(names: readonly string[], typed: readonly string[], spelling: Spelling): string[] {
  const path: string[] = [];
  for (const word of typed) {
    const next = following(names, path);
    const found = next.includes(word) || spelling === 'whole' ? word : next.find((whole) => whole.startsWith(word));
    if (word === '' || found === undefined || !next.includes(found)) break;
    path.push(found);
  }
  return path;
}

/** Finds the subcommand that `typed` starts with, or returns undefined. */
export function findVerb<Entry>(
  verbs: Verbs<Entry>,
  typed: readonly string[],
  spelling: Spelling = 'whole',
): CalledVerb<Entry> | undefined {
  for (const path = follow(Object.keys(verbs), typed, spelling); path.length > 0; path.pop()) {
    const name = path.join(' ');
    if (Object.hasOwn(verbs, name)) return { name, entry: verbs[name] as Entry, operands: typed.slice(path.length) };
  }
  return undefined;
}
