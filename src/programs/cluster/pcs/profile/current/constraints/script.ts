/** The pcs commands that would create constraints again. */
import { entryOf } from '../../../../../../kernel/records';
import type { Element } from '../../../../../../world/xml';
import { targetOf } from '../../../constraint/location';
import type { Pcs } from '../../../context';
import { idOf, roleToShow } from '../../../resource/find';
import { shellQuote } from '../../../resource/show-cmd';
import { scriptText } from '../output-format';
import { ruleText } from '../rule-export';
import { CONSTRAINT_OPTIONS, grouped, kindOf, optionWords, rulesIn, SET_OPTIONS, setsIn } from './kinds';

const START = 'pcs -- constraint';

function line(...words: readonly (string | undefined)[]): string {
  return words.flatMap((word) => (word === undefined ? [] : shellQuote(word))).join(' ');
}

const role = (name: string | undefined) => (name === undefined ? undefined : roleToShow(name));

/** Why pcs has no command for a constraint, if it has none. */
function obstacle(constraint: Element): string | undefined {
  const id = idOf(constraint);
  const { attributes } = constraint;
  if (kindOf(constraint) === 'location') {
    if (setsIn(constraint).length > 0) return `Location set constraint with id '${id}' configured but it's`;
    if (attributes.role !== undefined) return `Resource role detected in constraint '${id}' but`;
  }
  if (attributes['node-attribute'] !== undefined) return `Option 'node_attribute' detected in constraint '${id}' but`;
  for (const set of setsIn(constraint)) {
    const name = ['ordering', 'score', 'kind'].find((each) => entryOf(set.attributes, each) !== undefined);
    if (name) return `Option '${name}' detected in resource set '${idOf(set)}' but`;
  }
  return undefined;
}

function locationCommands(pcs: Pcs, constraint: Element): string[][] {
  const id = idOf(constraint);
  const { kind, name } = targetOf(constraint);
  const target = `${kind === 'pattern' ? 'regexp' : 'resource'}%${name}`;
  const discovery = optionWords(constraint, CONSTRAINT_OPTIONS.location);
  const rules = rulesIn(constraint);
  if (rules.length === 0) {
    const words = line(id, target, constraint.attributes.node, ...optionWords(constraint, ['score']));
    return [[`${START} location add ${words}`, ...discovery]];
  }
  if (rules.length > 1) {
    pcs.warn(
      `Constraint '${id}' contains more than one rule, which is no longer supported. Instead, each rule will be put in a separate constraint.`,
    );
  }
  return rules.map((rule, at) => [
    `${START} location ${line(target)} rule`,
    line(
      `id=${idOf(rule)}`,
      at === 0 ? `constraint-id=${id}` : undefined,
      ...discovery,
      ...optionWords(rule, ['role', 'score', 'score-attribute']),
    ),
    line(ruleText(rule)),
  ]);
}

function commandsOf(pcs: Pcs, constraint: Element): string[][] {
  const kind = kindOf(constraint);
  if (kind === 'location') return locationCommands(pcs, constraint);
  const { attributes: all } = constraint;
  const options = optionWords(constraint, ['id', ...CONSTRAINT_OPTIONS[kind]]);
  const sets = setsIn(constraint).map((set) =>
    line('set', ...set.children.map(idOf), ...optionWords(set, SET_OPTIONS)),
  );
  if (sets.length > 0)
    return [[`${START} ${kind}`, ...sets, line('setoptions', ...options, ...optionWords(constraint, ['ticket']))]];
  const words = {
    colocation: line('add', role(all['rsc-role']), all.rsc, 'with', role(all['with-rsc-role']), all['with-rsc']),
    order: line(all['first-action'], all.first, 'then', all['then-action'], all.then),
    ticket: line('add', all.ticket, role(all['rsc-role']), all.rsc),
  };
  return [[`${START} ${kind} ${words[kind]}`, line(...options)]];
}

export function constraintsScript(pcs: Pcs, constraints: readonly Element[]): string {
  const groups = grouped(constraints);
  // Location sets never have a command, and are warned about before all others.
  const isLocationSet = ({ kind, hasSets }: (typeof groups)[number]) => Number(kind === 'location' && hasSets);
  const ordered = groups.sort((first, second) => isLocationSet(second) - isLocationSet(first));
  const commands = ordered
    .flatMap(({ members }) => members)
    .flatMap((constraint) => {
      const reason = obstacle(constraint);
      if (reason === undefined) return commandsOf(pcs, constraint);
      pcs.warn(`${reason} not supported by this command. Command for creating the constraint is omitted.`);
      return [];
    });
  return scriptText(commands);
}
