import type { Element } from '../../../../../world/xml';
import { childNamed } from '../../../../../xml/walk';
import { sortedPairs } from '../../cib/nvset';
import { pythonJson } from '../../cluster/config';
import { ruleState } from '../../constraint/effect';
import { idLabel } from '../../constraint/rule';
import type { Pcs } from '../../context';
import { defaults } from '../../defaults/commands';
import { COMMAND, type Kind, setsLines, setsOf } from '../../defaults/defaults';
import { PcsError } from '../../errors';
import { shellQuote } from '../../resource/show-cmd';
import { command, PcsUsageError, type Router } from '../../router';
import type { CommandChanges } from '../changes';
import { outputFormat, scriptText } from './output-format';
import { replaced } from './removed';
import { nvsetJson, ruleText, withCompactDates } from './rule-export';

function setCommand(kind: Kind, set: Element): string[] {
  const options = Object.entries(set.attributes).map((option) => shellQuote(option.join('=')));
  const values = sortedPairs(set).map(({ name, value }) => shellQuote(`${name}=${value}`));
  const rule = childNamed(set, 'rule');
  return [
    `pcs -- ${COMMAND[kind]} set create ${options.join(' ')}`,
    ...(values.length > 0 ? [`meta ${values.join(' ')}`] : []),
    ...(rule ? [`rule ${shellQuote(ruleText(rule))}`] : []),
  ];
}

async function config(pcs: Pcs, args: string[], kind: Kind): Promise<void> {
  if (args.length > 0) throw new PcsUsageError(null, null, false, ['']);
  const { options } = pcs;
  options.exclusive('--all', '--no-expire-check');
  const format = outputFormat(pcs);
  const full = options.has('--full');
  if (full && format !== 'text')
    throw new PcsError(`option '--full' is not compatible with '${format}' output format.`);
  const now = options.has('--no-expire-check') ? null : pcs.now;
  const sets = setsOf(await pcs.cib(), kind).filter((set) => {
    const rule = childNamed(set, 'rule');
    return !rule || now === null || options.has('--all') || ruleState(rule, now) !== 'expired';
  });
  const named = (name: string) => sets.filter((set) => set.name === name);
  const meta = named('meta_attributes');
  if (format === 'json') {
    const json = (list: Element[]) => list.map((set) => nvsetJson(set, now));
    pcs.print(pythonJson({ instance_attributes: json(named('instance_attributes')), meta_attributes: json(meta) }));
  } else if (format === 'text') {
    for (const line of setsLines(sets.map(withCompactDates), {
      all: true,
      ids: idLabel(full, ' '),
      pairIds: full,
      now,
    }))
      pcs.print(line);
  } else if (meta.length > 0) pcs.print(scriptText(meta.map((set) => setCommand(kind, set))));
}

function changed(kind: Kind): Router {
  const router = defaults(kind);
  const show = command('--all --full --no-expire-check --output-format -f', (pcs, args) => config(pcs, args, kind));
  return { ...router, assignment: replaced(`${COMMAND[kind]} update`), commands: { ...router.commands, config: show } };
}

export const defaultsCommands: CommandChanges = {
  'resource defaults': changed('rsc'),
  'resource op defaults': changed('op'),
  'stonith defaults': changed('rsc'),
  'stonith op defaults': changed('op'),
};
