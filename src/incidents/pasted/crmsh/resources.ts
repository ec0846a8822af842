/** Nodes, resources and their sets of attributes in crmsh's syntax. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { addOperation, ensureChild, references, setOperationFields } from '../elements';
import { attributesOf, elementWith, isPair, nvpairOf, required, unquoted } from '../words';
import { scoreOf, takeDollarFields, takeLabel, takeRule, takeWhile } from './rules';

const SETS = new Map([
  ['params', 'instance_attributes'],
  ['attributes', 'instance_attributes'],
  ['op_params', 'instance_attributes'],
  ['meta', 'meta_attributes'],
  ['op_meta', 'meta_attributes'],
  ['utilization', 'utilization'],
]);

export const isClause = (word: string): boolean => SETS.has(word) || word === 'op' || word === 'operations';

export function takeSet(name: string, words: string[]): Element {
  const set = element(name, takeDollarFields(words));
  for (let label = takeLabel(words); label !== undefined; label = takeLabel(words)) {
    const score = scoreOf(label);
    Object.assign(set.attributes, score === null ? { id: label } : { score });
  }
  if (words[0] === 'rule' && words.shift()) set.children.push(takeRule(words));
  set.children.push(...takeWhile(words, (word) => !isClause(word)).map(attributeOf));
  return set;
}

/** `name=value`, `$id:name=value`, a reference `@id:name`, or a name without a value. */
function attributeOf(word: string): Element {
  const [, reference, name] = /^@([^:=]+)(?::([^=]+))?$/.exec(word) ?? [];
  if (reference) return elementWith('nvpair', { 'id-ref': reference, name });
  if (/^[A-Za-z_][\w-]*$/.test(word)) return element('nvpair', { name: word });
  const [, id, pair = word] = /^\$([^:=]+):(.*)$/.exec(word) ?? [];
  return elementWith('nvpair', { id, ...nvpairOf(pair).attributes });
}

function withClauses(owner: Element, words: string[]): Element {
  Object.assign(owner.attributes, attributesOf(takeWhile(words, (word) => word.startsWith('description='))));
  // The first "params" may be left out.
  if (isPair(words[0])) words.unshift('params');
  let operation: Element | undefined;
  for (let clause = words.shift(); clause !== undefined; clause = words.shift()) {
    if (clause === 'operations') Object.assign(ensureChild(owner, clause).attributes, takeDollarFields(words));
    else if (clause === 'op') {
      operation = addOperation(owner, required(words.shift()), takeDollarFields(words).id);
      setOperationFields(operation, takeWhile(words, isPair));
    } else
      required(clause.startsWith('op_') ? operation : owner).children.push(takeSet(required(SETS.get(clause)), words));
  }
  return owner;
}

export function nodeOf(words: string[]): Element {
  const id = takeDollarFields(words).id ?? takeLabel(words);
  const [uname = '', type] = unquoted(required(words.shift())).split(':');
  return withClauses(
    elementWith('node', { id: id ?? uname, uname, type: type === 'normal' ? undefined : type }),
    words,
  );
}

export function primitiveOf(name: 'primitive' | 'template', [id = '', agent, ...words]: string[]): Element {
  return withClauses(element(name, { id, ...agentOf(required(agent)) }), words);
}

function agentOf(word: string): Record<string, string> {
  if (word.startsWith('@')) return { template: word.slice(1) };
  const [standard = '', ...rest] = required(!isPair(word) && !isClause(word) && word).split(/:+/);
  // crmsh leaves out "ocf:heartbeat:".
  if (rest.length === 0) return { class: 'ocf', provider: 'heartbeat', type: word };
  if (standard !== 'ocf') return { class: standard, type: rest.join(':') };
  return { class: standard, provider: rest.at(-2) ?? 'heartbeat', type: required(rest.at(-1)) };
}

const BUNDLE_PART = /^(?:docker|podman|rkt|network|storage)$/;

export function bundleOf([id = '', ...words]: string[]): Element {
  const bundle = withClauses(element('bundle', { id }), takeWhile(words, isPair));
  const takeElement = (name: string) => element(name, attributesOf(takeWhile(words, isPair)));
  for (let name = words.shift(); name !== undefined; name = words.shift()) {
    if (name === 'primitive') bundle.children.push(...references('resource_ref', [required(words.shift())]));
    else if (name === 'meta') bundle.children.push(takeSet('meta_attributes', takeWhile(words, isPair)));
    else if (name === 'port-mapping') ensureChild(bundle, 'network').children.push(takeElement(name));
    else if (name === 'storage-mapping') ensureChild(bundle, 'storage').children.push(takeElement(name));
    else bundle.children.push(takeElement(required(BUNDLE_PART.test(name) && name)));
  }
  return bundle;
}

/** Its members are references, until all statements have been read. */
export function collectiveOf(name: 'group' | 'clone' | 'master', [id = '', ...words]: string[]): Element {
  const members = takeWhile(words, (word) => !isClause(word) && !isPair(word));
  required(name === 'group' || members.length === 1);
  const collective = withClauses(element(name, { id }), words);
  collective.children.push(...references('resource_ref', members));
  return collective;
}
