import { notSimulated } from '../../../kernel/support';
import { writeFile } from '../../../machine/files';
import { PERMISSIVE_TYPES, permissiveTypes } from '../../../machine/selinux';
import type { Process, Program } from '../../../shell/process';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';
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

/** The other objects that the real semanage manages. */
const UNSIMULATED = 'import export login user port ibpkey ibendport interface module node boolean dontaudit'.split(' ');

async function permissive(process: Process, given: ParsedArgs): Promise<number> {
  const types = new Set(permissiveTypes(process.machine));
  if (given.has('list')) {
    const own = types.size === 0 ? '' : `\nCustomized Permissive Types\n\n${[...types].join('\n')}\n`;
    await process.stdout.write(`\nBuiltin Permissive Types \n\n${own}`);
    return 0;
  }
  const type = given.operands[1];
  if (type === undefined || given.has('add') === given.has('delete'))
    return refuse(process, 'usage: semanage permissive ( --add TYPE | --delete TYPE | --list )', 2);
  if (!/^\w+_t$/.test(type)) return refuse(process, `ValueError: ${type} is not a domain type`);
  if (given.has('add')) types.add(type);
  else if (!types.delete(type))
    return refuse(process, `ValueError: Could not remove permissive domain ${type} (remove failed)`);
  process.transact((world, machine) =>
    writeFile(machine, PERMISSIVE_TYPES, [...types].map((each) => `${each}\n`).join(''), {
      time: world.epoch + world.now,
      makeParents: true,
    }),
  );
  return 0;
}

const manage: Program = (process) =>
  withOptions(
    process,
    optionList(
      '-a, --add',
      '-m, --modify',
      '-d, --delete',
      '-l, --list',
      harmless('-C, --locallist'),
      '-t, --type=VALUE',
    ),
    async (given) => {
      const [object, pattern] = given.operands;
      if (object !== 'fcontext' && object !== 'permissive')
        return refuse(process, `${USAGE}\nsemanage: error: argument subcommand: invalid choice: '${object ?? ''}'`, 2);
      if (process.credentials.uid !== 0)
        return refuse(process, 'ValueError: SELinux policy is not managed or store cannot be accessed.');
      if (object === 'permissive') return permissive(process, given);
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

export const semanage: Program = (process) => {
  const object = process.argv[1] ?? '';
  if (!UNSIMULATED.includes(object)) return manage(process);
  return refuse(process, `semanage: ${notSimulated(object, object === 'boolean' ? 'setsebool -P' : undefined)}`);
};
