import type { Process, Program } from '../../shell/process';
import { getopt } from './dialects';
import {
  type Dialect,
  type OperandOrder,
  type Option,
  type ParsedArgs,
  readOptions,
  UnsimulatedOptionError,
  UsageError,
} from './options';

/** A program's options, and how it reports usage errors. */
export interface CommandSpec<K extends string = string> {
  readonly options: readonly Option<K>[];
  /** Defaults to GNU getopt. */
  readonly dialect?: Dialect;
  /** The program's name in error messages. Defaults to the name it was invoked by. */
  readonly name?: string;
  /** The text printed with a usage error. Defaults to nothing. */
  readonly usage?: string;
  /** The exit status for a usage error. Defaults to the dialect's. */
  readonly status?: number;
  readonly order?: OperandOrder;
  /** Options that only print a text and exit with 0, such as `--help`. The first one on the command line wins. */
  readonly answers?: Readonly<Partial<Record<NoInfer<K>, string>>>;
}

/** The name a program was invoked by: argv[0] without its directory. */
export function programName(process: Process): string {
  const first = process.argv[0] ?? '';
  return first.slice(first.lastIndexOf('/') + 1);
}

/**
 * Parses a process's command line. After a usage error or an option listed in `answers`, it prints the text and returns
 * the exit status instead of the arguments.
 */
export async function parseCommandLine<K extends string>(
  process: Process,
  call: CommandSpec<K>,
  argv: readonly string[] = process.argv,
): Promise<ParsedArgs<K> | number> {
  const { dialect = getopt, answers = {} } = call;
  let given: ParsedArgs<K>;
  try {
    given = readOptions(argv.slice(1), call.options, dialect, call.order);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const name = call.name ?? programName(process);
    await process.stderr.write(
      error instanceof UnsimulatedOptionError
        ? `${name}: ${error.message}\n`
        : dialect.complaint(name, error.message, call.usage ?? ''),
    );
    return call.status ?? dialect.status;
  }
  for (const { key } of given.given) {
    const answer = (answers as Partial<Record<K, string>>)[key];
    if (answer === undefined) continue;
    await process.stdout.write(answer);
    return 0;
  }
  return given;
}

/** Builds a program that parses its command line and then calls `run`. */
export function program<K extends string>(
  call: CommandSpec<K>,
  run: (process: Process, given: ParsedArgs<K>) => Promise<number> | number,
): Program {
  return async (process) => {
    const given = await parseCommandLine(process, call);
    return typeof given === 'number' ? given : run(process, given);
  };
}
