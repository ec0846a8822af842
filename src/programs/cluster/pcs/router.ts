import type { Pcs } from './context';
import { UsageScreenError } from './errors';

/**
 * The call doesn't fit the command: its usage is shown, or (with a message) the message alone, unless `both`.
 */
export class PcsUsageError extends Error {
  constructor(
    readonly complaint: string | null = null,
    readonly hint: string | null = null,
    readonly both = false,
    /** Words below the command that the usage is about. */
    readonly words: readonly string[] = [],
  ) {
    super(complaint ?? 'wrong call');
    this.name = 'PcsUsageError';
  }
}

/** A word that should be `name=value` is a name only. */
export class MissingValue extends PcsUsageError {
  constructor(readonly option: string) {
    super(`missing value of '${option}' option`);
    this.name = 'MissingValue';
  }
}

/** Gives the exit status; nothing means 0. */
export type Run = (pcs: Pcs, args: string[]) => Promise<number | void> | number | void;

/** A command and the options it knows. */
export interface Command {
  readonly run: Run;
  /** `any`: it looks at them itself. */
  readonly options: readonly string[] | 'any';
}

export type Route = Command | Router;

export interface Router {
  readonly commands: Readonly<Record<string, Route>>;
  /** Command that runs when no word is given. */
  readonly otherwise?: string;
  /** Command that takes all words when the first of them is an assignment. */
  readonly assignment?: Command;
  /** The command that this one is another name for. A wrong call shows that one's usage. */
  readonly aliasOf?: readonly string[];
}

/** A command with its options, separated by spaces. */
export function command(options: string, run: Run): Command {
  return { run, options: options === '' ? [] : options.split(' ') };
}

/** For commands that most labs never type, so that the first pcs command doesn't wait for their download. */
export const lazy =
  (load: () => Promise<Run>): Run =>
  async (...call) =>
    (await load())(...call);

export function isRouter(route: Route): route is Router {
  return 'commands' in route;
}

/** Runs a verb that a command tells apart itself: a wrong call shows the verb's usage. */
export async function below<T>(word: string, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (failure) {
    if (!(failure instanceof PcsUsageError)) throw failure;
    throw new PcsUsageError(failure.complaint, failure.hint, failure.both, [word, ...failure.words]);
  }
}

/** Finds the command that the words name and runs it. `prefix` are the words that led here, the section first. */
export async function route(pcs: Pcs, router: Router, prefix: readonly string[], words: string[]): Promise<number> {
  const [word, ...rest] = words.length === 0 && router.otherwise !== undefined ? [router.otherwise] : words;
  if (word === undefined) throw new UsageScreenError(prefix);
  if (word === 'help') {
    pcs.raw(await pcs.profile.help.usage(prefix[0], [...prefix.slice(1), ...rest]));
    return 0;
  }
  if (router.assignment && word.includes('=')) return runCommand(pcs, router.assignment, prefix, words);
  const next = Object.hasOwn(router.commands, word) ? router.commands[word] : undefined;
  if (next === undefined) throw new UsageScreenError([...prefix, '']);
  if (isRouter(next)) return route(pcs, next, next.aliasOf ?? [...prefix, word], rest);
  return runCommand(pcs, next, [...prefix, word], rest);
}

async function runCommand(
  pcs: Pcs,
  { run, options }: Command,
  prefix: readonly string[],
  words: string[],
): Promise<number> {
  try {
    if (options !== 'any') pcs.options.allow(...options);
    return (await run(pcs, words)) ?? 0;
  } catch (failure) {
    if (!(failure instanceof PcsUsageError)) throw failure;
    await explain(pcs, failure, [...prefix, ...failure.words]);
    return 1;
  }
}

async function explain(pcs: Pcs, failure: PcsUsageError, words: readonly string[]): Promise<void> {
  if (failure.complaint !== null) pcs.note(`Error: ${failure.complaint}`);
  if (failure.hint !== null) pcs.note(`Hint: ${failure.hint}`);
  if (failure.complaint === null || failure.both) pcs.rawNote(await pcs.profile.help.usage(words[0], words.slice(1)));
}
