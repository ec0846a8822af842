import {
  FileError,
  inodeToChange,
  listDirectory,
  normalizePath,
  readFileIfThere,
  stat,
  writeFile,
} from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { refuse } from './refuse';

const RULES = '/etc/selinux/targeted/contexts/files/file_contexts.local';
const USAGE =
  'usage: semanage fcontext ( --add -t TYPE FILE_SPEC | --modify -t TYPE FILE_SPEC | --delete FILE_SPEC | --list [-C] )';

const context = (type = 'unlabeled_t') => `system_u:object_r:${type}:s0`;

/** Types by the patterns of paths. */
function rulesOf(machine: Machine): Map<string, string> {
  const lines = (readFileIfThere(machine, RULES) ?? '').matchAll(/^(\S+)\s+\w+:\w+:(\w+)/gm);
  return new Map([...lines].map(([, pattern = '', type = '']) => [pattern, type]));
}

function matcher(pattern: string): RegExp | null {
  try {
    return new RegExp(`^(?:${pattern})$`);
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

async function changeRule(process: Process, action: string, pattern: string, type: string): Promise<number> {
  const rules = rulesOf(process.machine);
  if (rules.has(pattern) === (action === 'add'))
    return refuse(
      process,
      `ValueError: File context for ${pattern} ${action === 'add' ? 'already' : 'is not'} defined`,
    );
  if (!matcher(pattern) || /\s/.test(pattern)) return refuse(process, 'ValueError: Invalid file specification');
  if (action === 'delete') rules.delete(pattern);
  else if (/^\w+_t$/.test(type)) rules.set(pattern, type);
  else return refuse(process, `ValueError: Type ${type} is invalid, must be a file or device type`);
  const text = [...rules].map(([each, its]) => `${each}    ${context(its)}\n`).join('');
  process.transact((world, machine) =>
    writeFile(machine, RULES, text, { time: world.epoch + world.now, makeParents: true }),
  );
  return 0;
}

export const semanage: Program = (process) =>
  withOptions(
    process,
    optionList('-a, --add', '-m, --modify', '-d, --delete', '-l, --list', '-C, --locallist', '-t, --type=VALUE'),
    async (given) => {
      const [object, pattern] = given.operands;
      if (object !== 'fcontext') return refuse(process, `${USAGE}\nsemanage: error: only fcontext is simulated`, 2);
      if (process.credentials.uid !== 0)
        return refuse(process, 'ValueError: SELinux policy is not managed or store cannot be accessed.');
      const action = (['add', 'modify', 'delete'] as const).find((each) => given.has(each));
      if (action && pattern) return changeRule(process, action, pattern, given.value('type') ?? '');
      if (!given.has('list')) return refuse(process, USAGE, 2);
      const rows = [...rulesOf(process.machine)].map(
        ([each, type]) => `${each.padEnd(50)} all files          ${context(type)}\n`,
      );
      await process.stdout.write(`${'SELinux fcontext'.padEnd(50)} type               Context\n\n${rows.join('')}`);
      return 0;
    },
  );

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
  withOptions(process, optionList('recursive: -R, -r', 'verbose: -v', 'dry: -n', 'whole: -F'), async (given) => {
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
