/** The commands that create location constraints with an id or a rule. */
import { setEntry } from '../../../../../../kernel/records';
import type { Element } from '../../../../../../world/xml';
import { cleanId, IdMaker, idComplaint } from '../../../cib/ids';
import { newElement } from '../../../cib/nvset';
import { requireSchema } from '../../../cib/upgrade';
import { constraintsOf, parseFilledOptions, reportDuplicates, reportResource } from '../../../constraint/common';
import { addLocation, attributeOf, parseTarget, targetOf, titleOf } from '../../../constraint/location';
import type { Pcs } from '../../../context';
import { LibraryError, PcsError } from '../../../errors';
import { error, quoteList } from '../../../reports';
import { capitalize } from '../../../resource/find';
import { command, PcsUsageError } from '../../../router';
import { readRule } from '../../../rule/check';
import { ruleElement } from '../../../rule/element';
import { isScore } from '../../../text';
import { badValue } from '../../../validate';
import { ruleText } from '../rule-export';
import { RULE_SCHEMA, SEVERAL_WORDS } from '../rules';
import { rulesIn } from './kinds';

export const STANDALONE_SCORE =
  'Specifying score as a standalone value is deprecated and might be removed in a future release, use score=value instead';

const DISCOVERY = ['always', 'exclusive', 'never'];
const RULE_ROLES = ['Promoted', 'Unpromoted'];

/** `pcs constraint location add`. */
export const add = command('--force -f', async (pcs, [id, resource, node, ...words]) => {
  if (id === undefined || resource === undefined || node === undefined || words.length === 0) throw new PcsUsageError();
  const standalone = words[0]?.includes('=') ? undefined : words.shift();
  if (standalone !== undefined) pcs.deprecated(STANDALONE_SCORE);
  const { score = standalone ?? 'INFINITY', ...options } = Object.fromEntries(parseFilledOptions(words));
  for (const [name, value] of pcs.options.force ? [] : Object.entries(options)) {
    if (name !== 'resource-discovery') throw new PcsError(`bad option '${name}', use --force to override`);
    if (DISCOVERY.includes(value)) continue;
    throw new PcsError(
      `invalid ${name} value '${value}', allowed values are: ${quoteList(DISCOVERY)}, use --force to override`,
    );
  }
  await addLocation(pcs, { id, resource, node, score }, options);
});

const RULE_OPTION = /^(id|role|score|score-attribute|resource-discovery|constraint-id)=(.*)$/s;

type RuleOptions = Readonly<Partial<Record<string, string>>>;

function checkId(pcs: Pcs, ids: IdMaker, id: string | undefined, description: string): void {
  if (id === undefined) return;
  const complaint = idComplaint(id, description);
  if (complaint) pcs.report(error(complaint));
  else if (ids.has(id)) pcs.report(error(`'${id}' already exists`));
  ids.take(id);
}

function checkOptions(pcs: Pcs, ids: IdMaker, options: RuleOptions): void {
  const { role, score, 'resource-discovery': discovery } = options;
  checkId(pcs, ids, options['constraint-id'], 'constraint id');
  if (discovery !== undefined && !DISCOVERY.includes(discovery))
    pcs.report(badValue('resource-discovery', discovery, DISCOVERY, pcs.options.force));
  checkId(pcs, ids, options.id, 'rule id');
  if (score !== undefined && !isScore(score))
    pcs.report(error(`invalid score '${score}', use integer or INFINITY or -INFINITY`));
  if (role !== undefined && !RULE_ROLES.includes(capitalize(role))) pcs.report(badValue('role', role, RULE_ROLES));
  if (score !== undefined && options['score-attribute'] !== undefined)
    pcs.report(error("Only one of rule options 'score' and 'score-attribute' can be used"));
}

/** Equal for rules that differ only in ids, scores, the order of their parts, or the default type. */
function meaningOf(element: Element): string {
  if (element.name !== 'rule') {
    const { type, ...rest } = element.attributes;
    return ruleText(type === 'string' ? { ...element, attributes: rest } : element);
  }
  return `(${element.children
    .map(meaningOf)
    .sort()
    .join(` ${element.attributes['boolean-op'] ?? 'and'} `)})`;
}

/** `pcs constraint location RESOURCE rule`. */
export async function addWithRule(pcs: Pcs, resource: string, args: readonly string[]): Promise<void> {
  const target = parseTarget(resource);
  const options: Record<string, string> = {};
  const words = [...args];
  for (let match = RULE_OPTION.exec(words[0] ?? ''); match; match = RULE_OPTION.exec(words[0] ?? '')) {
    setEntry(options, match[1] ?? '', match[2] ?? '');
    words.shift();
  }
  if (words.length > 1) pcs.deprecated(SEVERAL_WORDS);
  const cib = await pcs.cib();
  requireSchema(pcs, cib, RULE_SCHEMA);
  const ids = new IdMaker(cib);
  if (target.kind === 'resource') reportResource(pcs, cib, target.name);
  checkOptions(pcs, ids, options);
  const text = words.join(' ');
  const { expression, reports } =
    text.trim() === ''
      ? { reports: [error('No rule expression was specified')] }
      : readRule(text, 'location', pcs.profile.rules);
  pcs.report(...reports);
  if (!expression || pcs.hasErrors) throw new LibraryError();

  const { 'constraint-id': wanted, 'resource-discovery': discovery, ...own } = options;
  const id = wanted ?? ids.make(cleanId(`location-${target.name}`));
  if (own.role !== undefined) own.role = capitalize(own.role);
  if (own['score-attribute'] === undefined) own.score ??= 'INFINITY';
  const rule = ruleElement(expression, { ...own, id: own.id ?? ids.make(`${id}-rule`) }, ids, pcs.profile.rules);
  const section = constraintsOf(cib);
  const isSame = (each: Element) =>
    titleOf(targetOf(each)) === titleOf(target) && rulesIn(each).map(meaningOf).includes(meaningOf(rule));
  reportDuplicates(pcs, section.children.filter(isSame));
  const first: Record<string, string> = discovery === undefined ? {} : { 'resource-discovery': discovery };
  section.children.push(newElement('rsc_location', { ...first, id, [attributeOf(target)]: target.name }, [rule]));
  await pcs.push(cib);
}
