/** Constraints as pcs 0.12 lists them. */
import type { Element } from '../../../../../../world/xml';
import { ruleState } from '../../../constraint/effect';
import { negative, targetOf, titleOf } from '../../../constraint/location';
import { idLabel, ruleLines } from '../../../constraint/rule';
import { quoteList } from '../../../reports';
import { capitalize, idOf, roleToShow } from '../../../resource/find';
import { indentNonEmpty, titled } from '../output-format';
import { withCompactDates } from '../rule-export';
import { CONSTRAINT_OPTIONS, grouped, kindOf, optionWords, rulesIn, SET_OPTIONS, setsIn } from './kinds';

export interface View {
  readonly ids: boolean;
  /** Unix ms to judge rules by, or null for no judgement. */
  readonly now: number | null;
}

const idText = (element: Element, view: View) => idLabel(view.ids, ' ')(element);
const heading = (title: string, element: Element, view: View) =>
  view.ids ? `${title}: ${idOf(element)}` : `${title}:`;
const oneLine = (words: readonly string[]) => (words.length === 0 ? [] : [words.join(' ')]);

/** A resource with its role or action in front. */
const resource = (id: string | undefined, before?: string) =>
  `${before ? `${roleToShow(before)} ` : ''}resource '${id}'`;

function subject(constraint: Element): string {
  const { kind, name } = targetOf(constraint);
  return `${kind === 'pattern' ? 'resource pattern' : 'resource'} '${name}'`;
}

const withScore = ({ attributes: { score = '0' } }: Element) => `with score ${score.replace(/^-/, '')}`;

function sentence(constraint: Element): string {
  const { attributes: all } = constraint;
  switch (kindOf(constraint)) {
    case 'location': {
      const start = `${all.role ? `${roleToShow(all.role)} ` : ''}${subject(constraint)}`;
      if (all.node === undefined) return start;
      return `${start} ${negative(constraint) ? 'avoids' : 'prefers'} node '${all.node}' ${withScore(constraint)}`;
    }
    case 'colocation':
      return `${resource(all.rsc, all['rsc-role'])} with ${resource(all['with-rsc'], all['with-rsc-role'])}`;
    case 'order':
      return `${resource(all.first, all['first-action'])} then ${resource(all.then, all['then-action'])}`;
    case 'ticket':
      return `${resource(all.rsc, all['rsc-role'])} depends on ticket '${all.ticket}'`;
  }
}

function rulesLines(constraint: Element, view: View): string[] {
  const lines = rulesIn(constraint).flatMap((rule) => {
    const state = view.now === null ? 'in effect' : ruleState(rule, view.now);
    return ruleLines(withCompactDates(rule), idLabel(view.ids, ' '), state === 'in effect' ? '' : ` (${state})`);
  });
  return titled('Rules:', lines);
}

function setLines(set: Element, view: View): string[] {
  const members = `Resources: ${quoteList(set.children.map(idOf))}`;
  return titled(heading('Resource Set', set, view), [members, ...oneLine(optionWords(set, SET_OPTIONS))]);
}

export function constraintLines(constraint: Element, view: View): string[] {
  const kind = kindOf(constraint);
  const sets = setsIn(constraint);
  const options = optionWords(constraint, CONSTRAINT_OPTIONS[kind]);
  if (sets.length > 0) {
    const own = oneLine([...optionWords(constraint, ['ticket']), ...options]);
    const inner = [...own, ...sets.flatMap((set) => setLines(set, view)), ...rulesLines(constraint, view)];
    return titled(heading('Set Constraint', constraint, view), inner);
  }
  // A colocation has its line of options even if that is empty.
  const own = kind === 'colocation' ? [options.join(' ')] : oneLine(options);
  return [
    `${sentence(constraint)}${idText(constraint, view)}`,
    ...indentNonEmpty([...own, ...rulesLines(constraint, view)]),
  ];
}

export function listLines(constraints: readonly Element[], view: View): string[] {
  return grouped(constraints).flatMap(({ kind, hasSets, members }) =>
    titled(
      `${capitalize(kind)}${hasSets ? ' Set' : ''} Constraints:`,
      members.flatMap((constraint) => constraintLines(constraint, view)),
    ),
  );
}

/** Constraints without rules under two headings, by the sign of their score. */
function bySign(members: readonly Element[], titles: [string, string], name: (each: Element) => string, view: View) {
  return titles.flatMap((title, at) =>
    titled(
      title,
      members
        .filter((each) => rulesIn(each).length === 0 && negative(each) === (at === 1))
        .map((each) => `${name(each)} ${withScore(each)}${idText(each, view)}`),
    ),
  );
}

/** Location constraints by resource, in the order of first mention, and then by pattern. */
export function linesByResource(locations: readonly Element[], view: View): string[] {
  const isPattern = (each: Element) => Number(targetOf(each).kind === 'pattern');
  const sorted = locations.toSorted((first, second) => isPattern(first) - isPattern(second));
  return [...Map.groupBy(sorted, (each) => titleOf(targetOf(each)))].flatMap(([title, members]) =>
    titled(title, [
      ...bySign(members, ['Prefers:', 'Avoids:'], (each) => `node '${each.attributes.node}'`, view),
      ...members.flatMap((each) => titled(heading('Constraint', each, view), rulesLines(each, view))),
    ]),
  );
}

/** Location constraints by node, in the order of first mention. */
export function linesByNode(locations: readonly Element[], view: View): string[] {
  return [...Map.groupBy(locations, (each) => each.attributes.node ?? '')].flatMap(([node, members]) =>
    titled(`Node: ${node}`, bySign(members, ['Preferred by:', 'Avoided by:'], subject, view)),
  );
}
