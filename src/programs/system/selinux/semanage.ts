import { writeFile } from '../../../machine/files';
import type { Process, Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { withOptions } from '../../options';
import { context, matcher, RULES, rulesOf } from './file-contexts';
import { refuse } from './refuse';

const USAGE =
  'usage: semanage fcontext ( --add -t TYPE FILE_SPEC | --modify -t TYPE FILE_SPEC | --delete FILE_SPEC | --list [-C] )';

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
