/** Resources as pcs prints them: with values on the heading's line before 0.11.3, and one to a line since. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import type { Draft } from '../draft';
import { addChild, addOperation, ensureChild, setOperationFields } from '../elements';
import type { Line } from '../lines';
import { attributesOf, elementWith, isPair, nvpairOf, required, wordsOf } from '../words';
import { isRuleLine, ruleReader } from './rules';

export const RESOURCE =
  /^(?:Resource: (\S+) \(((?:class|provider|type)=[^()]*)\)|(Group|Clone|Master|Bundle): ([\w.:-]+))$/;
const SETS = new Map([
  ['Attributes', 'instance_attributes'],
  ['Meta Attributes', 'meta_attributes'],
  ['Meta Attrs', 'meta_attributes'],
  ['Utilization', 'utilization'],
]);

type Reader = (line: Line) => void;

/** `text` follows the heading's colon, and is the set's id or its first values. Returns the reader of the lines below. */
export function setReader(set: Element, text: string): Reader {
  const words = wordsOf(text);
  if (words[0] && !isPair(words[0])) Object.assign(set.attributes, { id: words.shift() }, attributesOf(words));
  else set.children.push(...words.map(nvpairOf));
  const readRule = ruleReader(set);
  return (line) => {
    if (isRuleLine(line)) readRule(line);
    else set.children.push(...wordsOf(line.text.replace(/ \(id: ?[^ ()]+\)$/, '')).map(nvpairOf));
  };
}

function withId(text: string): { id: string | undefined; words: string[] } {
  const words = wordsOf(text);
  return { id: /^\(\S+\)$/.test(words.at(-1) ?? '') ? words.pop()?.slice(1, -1) : undefined, words };
}

export function resourceReader(draft: Draft): Reader {
  const open: { resource: Element; indent: number }[] = [];
  let operation: { element: Element; indent: number } | undefined;
  /** Reads the lines below the latest heading. */
  let below: Reader | undefined;

  function begin(line: Line): void {
    [operation, below] = [undefined, undefined];
    // A clone's member follows it, even if the indentation was lost.
    const isWaiting = ({ name, children }: Element) =>
      /^(?:clone|master)$/.test(name) && !children.some((child) => /^(?:primitive|group)$/.test(child.name));
    const holds = ({ resource, indent }: (typeof open)[number]) =>
      line.text.startsWith('Resource:')
        ? isWaiting(resource) || (/^(?:group|bundle)$/.test(resource.name) && indent < line.indent)
        : line.text.startsWith('Group:') && isWaiting(resource);
    open.length = open.findLastIndex(holds) + 1;
    const parent = open.at(-1)?.resource;
    // If the heading is unreadable, the lines below it must not go to another resource.
    const resource = element('primitive');
    open.push({ resource, indent: line.indent });
    const [, primitive, agent = '', kind = 'primitive', id = primitive] = required(RESOURCE.exec(line.text));
    Object.assign(resource, elementWith(kind.toLowerCase(), { id, ...attributesOf(wordsOf(agent)) }));
    if (parent) addChild(parent, resource);
    else draft.add('resources', resource, line);
  }

  function readOperation(resource: Element, { text, indent }: Line): void {
    const { id, words } = withId(text);
    if (words[0] && !isPair(words[0])) {
      operation = undefined;
      const [, name = '', colon] = required(/^([\w-]+)(:?)$/.exec(required(words.shift())));
      const ownId = colon ? words.shift() : id;
      required(words.every(isPair) && (colon !== '' || words.length > 0));
      operation = { element: addOperation(resource, name, ownId), indent };
    }
    setOperationFields(required(operation).element, words);
  }

  return (line) => {
    if (/^(?:Resource|Group|Clone|Master|Bundle):/.test(line.text)) return begin(line);
    const { resource } = required(open.at(-1));
    const [, heading, rest = ''] = /^([A-Z][A-Za-z ]{1,20}):(.*)$/.exec(line.text) ?? [];
    if (operation && /^[a-z_-]+: \S+$/.test(line.text)) below = (each) => readOperation(resource, each);
    if (!heading || isRuleLine(line)) return required(below)(line);
    below = undefined;
    const set = SETS.get(heading);
    const owner = operation && line.indent > operation.indent ? operation.element : resource;
    if (set) below = setReader(addChild(owner, element(set)), rest);
    else if (heading === 'Description') resource.attributes.description = rest.trim();
    else if (heading === 'Operations') {
      below = (each) => readOperation(resource, each);
      if (rest) below({ ...line, text: rest });
    } else below = readBundlePart(required(resource.name === 'bundle' && resource), heading, rest);
  };
}

function readBundlePart(bundle: Element, heading: string, text: string): Reader | undefined {
  const [, part, mapping] = required(
    /^(?:(docker|podman|rkt|network)|(port|storage) mapping)$/.exec(heading.toLowerCase()),
  );
  if (part) return void addChild(bundle, element(part, attributesOf(wordsOf(text))));
  const list = ensureChild(bundle, mapping === 'port' ? 'network' : 'storage');
  return (line) => {
    const { id, words } = withId(line.text);
    addChild(list, elementWith(`${mapping}-mapping`, { id, ...attributesOf(words) }));
  };
}
