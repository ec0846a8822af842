import type { Process } from '../shell/process';
import type { Option, ParsedArgs } from './kit/options';
import { parseCommandLine, programName } from './kit/program';
import { helpText, versionText } from './synopsis';
import { valueComplaint } from './value-checks';

/** Parses a base-system program's options, then runs `body`. Adds `--help` and, for coreutils, `--version`. */
export async function withOptions<K extends string>(
  process: Process,
  known: readonly Option<K>[],
  body: (given: ParsedArgs<K>) => Promise<number>,
  settings: { status?: number; stopAtOperand?: boolean; argv?: readonly string[] } = {},
): Promise<number> {
  const name = programName(process);
  const own = (word: string) => known.some((option) => option.long?.includes(word));
  const version = versionText(name);
  const answers: Record<string, string> = {};
  if (!own('help')) answers['--help'] = helpText(name, known);
  if (!own('version') && version !== null) answers['--version'] = version;
  const given = await parseCommandLine<string>(
    process,
    {
      options: [...known, ...Object.keys(answers).map((key) => ({ key, long: [key.slice(2)] }))],
      answers,
      usage: `Try '${name} --help' for more information.\n`,
      order: settings.stopAtOperand ? 'first' : 'mixed',
      ...(settings.status === undefined ? {} : { status: settings.status }),
    },
    settings.argv,
  );
  if (typeof given === 'number') return given;
  const complaint = valueComplaint(name, known, given);
  if (complaint === undefined) return body(given as ParsedArgs<K>);
  await process.stderr.write(complaint);
  return settings.status ?? 1;
}
