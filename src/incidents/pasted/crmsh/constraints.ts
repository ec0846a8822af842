/** Constraints in crmsh's syntax. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { attributesOf, elementWith, isPair, required, unquoted } from '../words';
import { scoreOf, takeLabel, takeRule, takeWhile } from './rules';

const BRACKETS = new Map<string, Record<string, string>>([
  ['(', { sequential: 'false' }],
  ['[', { sequential: 'false', 'require-all': 'false' }],
]);
/** Marks two resources as a set. */
const SET_MARK = '_rsc_set_';
const SET_OPTION = /^(?:sequential|require-all)=/;

/** A new set begins at each bracket, and where the role or the action changes. */
function setsOf(words: readonly string[]): Element[] {
  const sets: Element[] = [];
  let open: Element | undefined;
  let options: Record<string, string> | undefined;
  for (const word of words) {
    if (/^[()[\]]$/.test(word)) [open, options] = [undefined, BRACKETS.get(word)];
    else if (isPair(word)) Object.assign(required(open).attributes, attributesOf([word]));
    else if (word !== SET_MARK) {
      const [id = '', suffix] = word.split(':');
      if (!open || (open.attributes.role ?? open.attributes.action) !== suffix) {
        open = elementWith('resource_set', { ...options, [/^[A-Z]/.test(suffix ?? '') ? 'role' : 'action']: suffix });
        sets.push(open);
      }
      open.children.push(element('resource_ref', { id }));
    }
  }
  return required(sets.length > 0 && !options && sets);
}

/** `fields` name the attributes of each resource and of its suffix, for a constraint without sets. */
function withResources(constraint: Element, given: string[], fields: readonly (readonly [string, string])[]): Element {
  const words = given.flatMap((word) => (isPair(word) ? word : word.split(/([()[\]])/).filter(Boolean)));
  const options = words.splice(words.findLastIndex((word) => !isPair(word)) + 1);
  const isPlain = words.length === fields.length && !words.includes(SET_MARK);
  const ofSet = options.filter((word) => !isPlain && SET_OPTION.test(word) && !/^[)\]]$/.test(words.at(-1) ?? ''));
  const attributes = { ...constraint.attributes, ...attributesOf(options.filter((word) => !ofSet.includes(word))) };
  if (!isPlain) return element(constraint.name, attributes, setsOf(required(words.length > 1 && [...words, ...ofSet])));
  const named = fields.flatMap(([resource, detail], at) => {
    const [id, suffix] = required(words[at]).split(':');
    return [
      [resource, id],
      [/^\d+$/.test(suffix ?? '') ? `${resource}-instance` : detail, suffix],
    ];
  });
  return elementWith(constraint.name, { ...attributes, ...Object.fromEntries(named) });
}

export function colocationOf([id = '', ...words]: string[]): Element {
  return withResources(element('rsc_colocation', { id, score: required(scoreOf(takeLabel(words))) }), words, [
    ['rsc', 'rsc-role'],
    ['with-rsc', 'with-rsc-role'],
  ]);
}

export function orderOf([id, ...words]: string[]): Element {
  const label = takeLabel(words) || undefined;
  const isKind = label === undefined || /^(?:Mandatory|Optional|Serialize)$/.test(label);
  const order = elementWith('rsc_order', isKind ? { id, kind: label } : { id, score: required(scoreOf(label)) });
  return withResources(order, words, [
    ['first', 'first-action'],
    ['then', 'then-action'],
  ]);
}

export function ticketOf([id = '', ...words]: string[]): Element {
  return withResources(element('rsc_ticket', { id, ticket: required(takeLabel(words)) }), words, [['rsc', 'rsc-role']]);
}

export function locationOf([id = '', subject = '', ...words]: string[]): Element {
  const location = element('rsc_location', { id });
  const takeOptions = () => Object.assign(location.attributes, attributesOf(takeWhile(words, isPair)));
  const pattern = /^\/(.+)\/$/.exec(unquoted(subject))?.[1];
  if (subject === '{') {
    location.children = setsOf(takeWhile(words, (word) => word !== '}'));
    words.shift();
  } else Object.assign(location.attributes, pattern ? { 'rsc-pattern': pattern } : { rsc: subject });
  takeOptions();
  if (words[0] === 'rule') while (words[0] === 'rule' && words.shift()) location.children.push(takeRule(words));
  else {
    location.attributes.score = required(scoreOf(takeLabel(words)));
    location.attributes.node = unquoted(required(words.shift()));
  }
  takeOptions();
  return required(words.length === 0 && location);
}
