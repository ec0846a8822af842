import { setEntry } from '../../../../kernel/records';
import { findSection } from '../../../../pacemaker/cib/sections';
import type { Element } from '../../../../world/xml';
import { childNamed, walk } from '../../../../xml/walk';
import { IdMaker, idComplaint } from '../cib/ids';
import { newElement, setPair, sortedPairs } from '../cib/nvset';
import { dropSection, sectionOf } from '../cib/section';
import { requireSchema } from '../cib/upgrade';
import { ruleState } from '../constraint/effect';
import { type IdLabel, idLabel, ruleLines } from '../constraint/rule';
import type { Pcs } from '../context';
import { LibraryError } from '../errors';
import { compareText, error, warning } from '../reports';
import { PcsUsageError } from '../router';
import { readRule } from '../rule/check';
import { ruleElement } from '../rule/element';
import { kindsIn } from '../rule/parse';
import { groupByKeywords, isScore, parseOptions, quotePair, wordsOf } from '../text';
import { badOptions } from '../validate';

/** The defaults of resources or of operations. */
export type Kind = 'rsc' | 'op';

const SECTION: Readonly<Record<Kind, string>> = { rsc: 'rsc_defaults', op: 'op_defaults' };
export const COMMAND: Readonly<Record<Kind, string>> = { rsc: 'resource defaults', op: 'resource op defaults' };
const OVERRIDDEN = 'Defaults do not apply to resources which override them with their own defined values';

export function setsOf(cib: Element, kind: Kind): Element[] {
  return (findSection(cib, SECTION[kind])?.children ?? []).filter((set) => set.name.endsWith('_attributes'));
}

/** What a listing of sets is to show. */
interface View {
  readonly all: boolean;
  readonly ids: IdLabel;
  /** Unix ms to judge rules by; null: don't. */
  readonly now: number | null;
  /** Whether the ids of name/value pairs are shown too. */
  readonly pairIds?: boolean;
}

/** The sets of defaults as listed. */
export function defaultsLines(cib: Element, kind: Kind, view: View): string[] {
  const lines = setsLines(setsOf(cib, kind), view);
  return lines.length === 0 ? ['No defaults set'] : lines;
}

export function setsLines(sets: readonly Element[], view: View): string[] {
  const lines: string[] = [];
  for (const set of sets) {
    const rule = childNamed(set, 'rule');
    const state = rule && view.now !== null ? ruleState(rule, view.now) : 'in effect';
    if (state === 'expired' && !view.all) continue;
    const label = state === 'in effect' ? '' : ` (${state})`;
    const options = Object.entries(set.attributes)
      .filter(([name]) => name !== 'id')
      .sort(([first], [second]) => compareText(first, second))
      .map(([name, value]) => ` ${quotePair(name, value)}`);
    const title = set.name === 'meta_attributes' ? 'Meta Attrs' : 'Attributes';
    lines.push(`${title}${label}: ${set.attributes.id ?? ''}${options.join('')}`);
    for (const { id, name, value } of sortedPairs(set))
      lines.push(`  ${quotePair(name, value)}${view.pairIds ? ` (id: ${id})` : ''}`);
    if (rule) lines.push(...ruleLines(rule, view.ids, label).map((line) => `  ${line}`));
  }
  return lines;
}

export function show(kind: Kind) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    if (args.length > 0) throw new PcsUsageError(null, null, false, ['']);
    const { options } = pcs;
    const now = options.has('--no-expire-check') ? null : pcs.now;
    const view = { all: options.has('--all'), ids: idLabel(options.has('--full')), now };
    for (const line of defaultsLines(await pcs.cib(), kind, view)) pcs.print(line);
  };
}

/** Sets values; ids of the pairs are made of the set's id. */
function setPairs(set: Element, values: ReadonlyMap<string, string>, ids: IdMaker): void {
  for (const [name, value] of values) setPair(set, name, value, ids);
}

async function updateSets(pcs: Pcs, kind: Kind, values: ReadonlyMap<string, string>): Promise<void> {
  if (values.size === 0) return;
  const cib = await pcs.cib();
  const sets = setsOf(cib, kind);
  if (sets.length > 1) {
    pcs.report(
      error(
        `Several options sets exist, please use the 'pcs ${COMMAND[kind]} set update' command and specify an option set ID`,
      ),
    );
    throw new LibraryError();
  }
  pcs.report(warning(OVERRIDDEN));
  const ids = new IdMaker(cib);
  let [set] = sets;
  if (!set) {
    if (pcs.profile.resource.omitsEmptyDefaults && [...values.values()].every((value) => value === '')) return;
    set = newElement('meta_attributes', { id: ids.make(`${SECTION[kind]}-meta_attributes`) });
    sectionOf(cib, SECTION[kind]).children.push(set);
  }
  setPairs(set, values, ids);
  await pcs.push(cib);
}

export function update(kind: Kind) {
  return (pcs: Pcs, args: string[]): Promise<void> => updateSets(pcs, kind, parseOptions(args));
}

export function create(kind: Kind) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    const groups = groupByKeywords(args, ['meta', 'rule']);
    const options = parseOptions(wordsOf(groups, ''));
    const values = parseOptions(wordsOf(groups, 'meta'));
    const { rules } = pcs.profile;
    const words = wordsOf(groups, 'rule');
    if (words.length > 1 && rules.severalWordsWarning) pcs.deprecated(rules.severalWordsWarning);
    const rule = words.join('') === '' ? undefined : readRule(words.join(' '), kind, rules);
    const cib = await pcs.cib();
    const schema = rule?.expression && rules.schemaFor(kindsIn(rule.expression));
    const ids = new IdMaker(cib);
    checkSetOptions(pcs, options, ids);
    if (rule) pcs.report(...rule.reports);
    pcs.stopOnErrors();
    if (schema) requireSchema(pcs, cib, schema);
    pcs.report(warning(OVERRIDDEN));
    const id = options.get('id') ?? ids.make(`${SECTION[kind]}-meta_attributes`);
    ids.take(id);
    const attributes: Record<string, string> = { id };
    for (const [name, value] of options) if (name !== 'id') setEntry(attributes, name, value);
    const set = newElement('meta_attributes', attributes);
    if (rule?.expression) {
      const own = { id: ids.make(`${id}-rule`), ...rules.unusedScore('INFINITY') };
      set.children.push(ruleElement(rule.expression, own, ids, rules));
    }
    setPairs(set, values, ids);
    sectionOf(cib, SECTION[kind]).children.push(set);
    await pcs.push(cib);
  };
}

function checkSetOptions(pcs: Pcs, options: ReadonlyMap<string, string>, ids: IdMaker): void {
  const allowed = ['id', 'score'];
  const unknown = [...options.keys()].filter((name) => !allowed.includes(name));
  if (unknown.length > 0) pcs.report(badOptions(unknown, allowed, null, pcs.options.force));
  const id = options.get('id');
  if (id !== undefined) {
    const complaint = idComplaint(id);
    if (complaint !== null) pcs.report(error(complaint));
    else if (ids.has(id)) pcs.report(error(`'${id}' already exists`));
  }
  const score = options.get('score');
  if (score !== undefined && !isScore(score)) {
    pcs.report(error(`invalid score '${score}', use integer or INFINITY or -INFINITY`));
  }
}

/** The set of that id in these defaults; others are reported. */
function findSet(pcs: Pcs, cib: Element, kind: Kind, id: string): Element | undefined {
  const found = setsOf(cib, kind).find((set) => set.attributes.id === id);
  if (found) return found;
  const other = [...walk(cib)].find((element) => element.attributes.id === id);
  const foreign = other?.name === 'meta_attributes' || other?.name === 'instance_attributes';
  if (foreign) pcs.report(error(`${other.name} '${id}' exists but does not belong to '${SECTION[kind]}'`));
  else pcs.report(error(`options set '${id}' does not exist`));
  return undefined;
}

export function deleteSets(kind: Kind) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    const cib = await pcs.cib();
    const sets = args.map((id) => findSet(pcs, cib, kind, id));
    pcs.stopOnErrors();
    const section = findSection(cib, SECTION[kind]);
    if (!section) return;
    section.children = section.children.filter((child) => !sets.includes(child));
    if (!pcs.profile.configuration.keepsEmptyElements) dropSection(cib, SECTION[kind]);
    await pcs.push(cib);
  };
}

export function updateSet(kind: Kind) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    const [id, ...rest] = args;
    if (id === undefined) throw new PcsUsageError();
    const groups = groupByKeywords(rest, ['meta']);
    if (wordsOf(groups, '').length > 0) throw new PcsUsageError();
    const values = parseOptions(wordsOf(groups, 'meta'));
    const cib = await pcs.cib();
    const set = findSet(pcs, cib, kind, id);
    pcs.stopOnErrors();
    if (!set) return;
    pcs.report(warning(OVERRIDDEN));
    setPairs(set, values, new IdMaker(cib));
    await pcs.push(cib);
  };
}

/** The older form: `defaults name=value`. */
export function assign(kind: Kind) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    pcs.deprecated(`This command is deprecated and will be removed. Please use 'pcs ${COMMAND[kind]} update' instead.`);
    await updateSets(pcs, kind, parseOptions(args));
  };
}
