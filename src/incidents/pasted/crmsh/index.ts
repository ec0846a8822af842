/** Reads the text of `crm configure show`. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { parseXml, XmlError } from '../../../xml/parse';
import { walk } from '../../../xml/walk';
import { type Definition, Draft, type Section } from '../draft';
import { references } from '../elements';
import { type Line, unwrap } from '../lines';
import { isPair, required, Unreadable, unquoted, wordsOf } from '../words';
import { colocationOf, locationOf, orderOf, ticketOf } from './constraints';
import { bundleOf, collectiveOf, isClause, nodeOf, primitiveOf, takeSet } from './resources';

const STATEMENT_LENGTH_MAX = 50_000;

/** Most keywords are English words too, so more of a statement has to fit before it begins an output. */
const OPENINGS = [
  /^node (?:(?:\$id=\S+|[\w-]+:) [\w.:-]+(?: *\\| attributes .*)?|[\w.:-]+(?: *\\)?)$/,
  /^(?:primitive|rsc_template) [\w.-]+ (?:\w+:\S|\S+(?: *\\$|$| (?:params|op|meta) ))/,
  /^(?:location|colocation|order|rsc_ticket) [\w.-]+ (?:\S+ ){0,2}(?:rule |\\$|-?(?:inf|INFINITY|\d+|Mandatory|Optional): )/,
  /^(?:group|clone|ms) [\w. -]+\\$/,
  /^(?:property|rsc_defaults|op_defaults) (?:[\w$-]+=|[\w-]+: |\\$)/,
  /^(?:fencing_topology |xml <)/,
];

export const isCrmStatement = (text: string): boolean => OPENINGS.some((opening) => opening.test(text));

function wholeSet(name: string, words: string[]): Element {
  const set = takeSet(name, words);
  return required(words.length === 0 && set);
}

const STATEMENTS = new Map<string, [Section, (words: string[]) => Element]>([
  ['node', ['nodes', nodeOf]],
  ['primitive', ['resources', (words) => primitiveOf('primitive', words)]],
  ['rsc_template', ['resources', (words) => primitiveOf('template', words)]],
  ['group', ['resources', (words) => collectiveOf('group', words)]],
  ['clone', ['resources', (words) => collectiveOf('clone', words)]],
  ['ms', ['resources', (words) => collectiveOf('master', words)]],
  ['master', ['resources', (words) => collectiveOf('master', words)]],
  ['bundle', ['resources', bundleOf]],
  ['location', ['constraints', locationOf]],
  ['colocation', ['constraints', colocationOf]],
  ['order', ['constraints', orderOf]],
  ['rsc_ticket', ['constraints', ticketOf]],
  ['property', ['crm_config', (words) => wholeSet('cluster_property_set', words)]],
  ['rsc_defaults', ['rsc_defaults', (words) => wholeSet('meta_attributes', words)]],
  ['op_defaults', ['op_defaults', (words) => wholeSet('meta_attributes', words)]],
  ['tag', ['tags', ([id = '', ...ids]) => element('tag', { id: id.replace(/:$/, '') }, references('obj_ref', ids))]],
  ['alert', ['alerts', ([id = '', path]) => element('alert', { id, path: unquoted(required(path)) })]],
]);

const keywordOf = ({ text }: Line) => /^\S*/.exec(text)?.[0] ?? '';
const isKnown = (line: Line) => STATEMENTS.has(keywordOf(line)) || /^(?:xml |fencing_topology\b)/.test(line.text);

/** Mail wraps lines, and web pages lose the backslashes. */
function continues(line: Line, before: Line, last: Line): boolean {
  if (last.text.endsWith('\\'))
    return !isCrmStatement(line.text) || (keywordOf(before) === 'bundle' && line.indent > before.indent);
  const word = keywordOf(line);
  if (isKnown(line) || word.startsWith('#')) return false;
  const isWrapped =
    last.indent + last.text.length + word.length >= 64 &&
    line.indent === 0 &&
    !/^(?:[A-Z][a-z']*[ ,][^="\\]*|[=-]+|(?:role|acl_target|user) .*)$/.test(line.text);
  return isClause(word) || isPair(word) || /^(?:rule$|\\$|<)/.test(word) || isWrapped;
}

export function readCrmsh(lines: readonly Line[]): Draft {
  const draft = new Draft();
  for (const line of unwrap(lines, continues)) {
    if (isKnown(line)) draft.attempt(line, () => readStatement(line, draft));
    else if (isClause(keywordOf(line)) || isPair(keywordOf(line))) draft.lost.push(line);
    else if (!line.text.startsWith('#')) draft.stray.push(line);
  }
  const last = draft.definitions.at(-1);
  if (last && endsWithoutValue(last)) draft.cut.push(last.line);
  nestMembers(draft);
  const has = (wanted: Section) => draft.definitions.some(({ section }) => section === wanted);
  // Nodes are printed first and properties after the constraints, so nothing between them was cut off.
  if (has('nodes') && has('crm_config')) draft.shown.add('resources').add('fencing').add('constraints');
  return draft;
}

/** crmsh allows a name without a value, but at the end of a text it is more likely half of a pair. */
function endsWithoutValue({ element: defined, line }: Definition): boolean {
  const { name, attributes } = [...walk(defined)].findLast((each) => each.name !== 'resource_ref') ?? defined;
  if (name === 'nvpair') return line.text.endsWith('=') || (attributes.value ?? attributes['id-ref']) === undefined;
  return /_(?:set|attributes)$/.test(name) && (attributes.id ?? attributes['id-ref']) === undefined;
}

function readStatement(line: Line, draft: Draft): void {
  required(line.text.length <= STATEMENT_LENGTH_MAX);
  if (line.text.endsWith('\\')) draft.cut.push(line);
  const text = line.text.replace(/\\(?= |$)/g, '');
  const keyword = keywordOf(line);
  const rest = text.slice(keyword.length);
  if (keyword === 'xml') readXml(rest, line, draft);
  else if (keyword === 'fencing_topology')
    for (const level of levelsOf(wordsOf(rest))) draft.add('fencing-topology', level, line);
  else {
    const [section, read] = required(STATEMENTS.get(keyword));
    draft.add(section, read(wordsOf(rest)), line);
  }
}

/** crmsh prints as XML what its own syntax can't express. */
function readXml(text: string, line: Line, draft: Draft): void {
  let root: Element;
  try {
    root = parseXml(text.trim());
  } catch (error) {
    if (error instanceof XmlError) throw new Unreadable();
    throw error;
  }
  const { name, children } = root;
  if (name === 'fencing-topology' || name === 'rsc_defaults' || name === 'op_defaults')
    for (const child of children) draft.add(name, child, line);
  else if (name === 'cluster_property_set') draft.add('crm_config', root, line);
  else if (name === 'meta_attributes') draft.add(defaultsSectionOf(root), root, line);
  else if (name === 'template') draft.add('resources', root, line);
  else draft.add(name.startsWith('rsc_') ? 'constraints' : required(STATEMENTS.get(name))[0], root, line);
}

/** The XML of a set of defaults doesn't say whether they are those of resources or of operations, but its options may. */
function defaultsSectionOf({ children }: Element): Section {
  const has = (option: RegExp) => children.some(({ attributes }) => option.test(attributes.name ?? ''));
  const isOfOperations = has(/^(?:timeout|on-fail|record-pending)$/);
  required(
    isOfOperations !== has(/^(?:resource-stickiness|migration-threshold|failure-timeout|is-managed|target-role)$/),
  );
  return isOfOperations ? 'op_defaults' : 'rsc_defaults';
}

function levelsOf(words: readonly string[]): Element[] {
  // Levels without a target are those of every node.
  let target: Record<string, string> = { 'target-pattern': '.*' };
  let index = 0;
  return words.flatMap((word) => {
    if (!word.includes(':')) return element('fencing-level', { ...target, index: String(++index), devices: word });
    const [, attribute, value = '', pattern, node = ''] = required(
      /^(?:attr:([^=]+)=(.*?):?|pattern:(.+?):?|(.+):)$/.exec(word),
    );
    if (attribute) target = { 'target-attribute': attribute, 'target-value': value };
    else target = pattern ? { 'target-pattern': pattern } : { target: node };
    index = 0;
    return [];
  });
}

/** Moves each member into its group or clone. */
function nestMembers(draft: Draft): void {
  const resources = draft.definitions.filter(({ section }) => section === 'resources');
  const free = new Map(resources.map((each) => [each.element.attributes.id, each.element]));
  for (const { element: parent, line } of resources)
    parent.children = parent.children.flatMap((child) => {
      if (!/^(?:resource_ref|crmsh-ref|primitive|group)$/.test(child.name)) return child;
      const isReference = child.name.endsWith('ref');
      const member = isReference ? free.get(child.attributes.id) : child;
      if (member?.name !== 'primitive' && (member?.name !== 'group' || !/^(?:clone|master)$/.test(parent.name))) {
        draft.lost.push(line);
        return [];
      }
      free.delete(child.attributes.id);
      return member;
    });
  draft.definitions = draft.definitions.filter(
    (each) => each.section !== 'resources' || free.has(each.element.attributes.id),
  );
}
