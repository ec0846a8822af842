import { FileError, inodeToChange, listDirectory, normalizePath, stat } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { harmless, optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { context, matcher, rulesOf } from './file-contexts';
import { refuse } from './refuse';

/** The files at and below a path whose labels aren't what the rules say. */
function* mislabelled(
  process: Process,
  rules: [string, string][],
  path: string,
  descends: boolean,
): Generator<{ path: string; from: string | undefined; to: string }> {
  const { machine, credentials } = process;
  const { kind, label } = stat(machine, path, { as: credentials, follow: false });
  const to = rules.findLast(([pattern]) => matcher(pattern)?.test(path))?.[1];
  if (to && to !== label) yield { path, from: label, to };
  if (!descends || kind !== 'directory') return;
  for (const name of listDirectory(machine, path, credentials))
    yield* mislabelled(process, rules, normalizePath(name, path), true);
}

export const restorecon: Program = (process) =>
  withOptions(process, optionList('recursive: -R, -r', 'verbose: -v', 'dry: -n', harmless('-F')), async (given) => {
    if (given.operands.length === 0) return refuse(process, 'usage:  restorecon [-FnRv] pathname...', 255);
    const relabel = async (top: string) => {
      for (const { path, from, to } of mislabelled(
        process,
        [...rulesOf(process.machine)],
        top,
        given.has('recursive'),
      )) {
        if (!given.has('dry'))
          process.transact((_, machine) => {
            inodeToChange(machine, path, { follow: false }).label = to;
          });
        if (given.has('verbose'))
          await process.stdout.write(
            `${given.has('dry') ? 'Would relabel' : 'Relabeled'} ${path} from ${context(from)} to ${context(to)}\n`,
          );
      }
    };
    for (const path of given.operands.map((name) => normalizePath(name, process.cwd))) {
      try {
        await relabel(path);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        return refuse(process, `restorecon: lstat(${path}) failed: ${error.text}`, 255);
      }
    }
    return 0;
  });
