import type { Element } from '../world/xml';
import { element as newElement } from '../xml/new';
import { parseXml, XmlError } from '../xml/parse';
import { childNamed } from '../xml/walk';
import type { AgentAction, AgentMetadata, AgentParameter } from './metadata';

/** A parameter as configuration tools want it: with descriptions, where there are any. */
export interface DescribedParameter extends Omit<AgentParameter, 'unique'> {
  readonly shortdesc: string | null;
  readonly longdesc: string | null;
  readonly advanced: boolean;
}

export interface DescribedAgent extends Omit<AgentMetadata, 'parameters'> {
  readonly shortdesc: string | null;
  readonly longdesc: string | null;
  readonly parameters: readonly DescribedParameter[];
}

/** Why an agent's metadata can't be used: what is said after its name, or the whole message. */
export interface MetadataProblem {
  readonly reason: string;
  readonly whole: boolean;
}

/** OCF versions that pcs knows. */
const VERSIONS = ['1.0', '1.1'];

function words(element: Element | undefined): string | null {
  const text = element?.text?.trim().replace(/\s+/g, ' ');
  return text === undefined || text === '' ? null : text;
}

/** OCF 1.1 names the successors in the old parameter. Fence agents name the old parameter in its successor. */
function successorsOf(element: Element, parameters: readonly Element[]): string[] {
  const named = childNamed(element, 'deprecated')?.children ?? [];
  const obsoleting = parameters.filter(({ attributes }) => attributes.obsoletes === (element.attributes.name ?? ''));
  return [...named, ...obsoleting].flatMap((each) => each.attributes.name ?? []);
}

function parameterOf(element: Element, parameters: readonly Element[]): DescribedParameter {
  const content = childNamed(element, 'content');
  const { name = '', unique, required, deprecated, reloadable } = element.attributes;
  const type = content?.attributes.type ?? 'string';
  const group = element.attributes['unique-group'];
  return {
    name,
    type,
    default: content?.attributes.default ?? null,
    values:
      type === 'select'
        ? (content?.children ?? []).filter((each) => each.name === 'option').map((each) => each.attributes.value ?? '')
        : null,
    required: required === '1',
    advanced: false,
    deprecated: deprecated === '1' || childNamed(element, 'deprecated') !== undefined,
    deprecatedBy: successorsOf(element, parameters),
    uniqueGroup: group ?? (unique === '1' ? name : null),
    reloadable: reloadable === '1',
    shortdesc: words(childNamed(element, 'shortdesc')),
    longdesc: words(childNamed(element, 'longdesc')),
  };
}

/** Whom a fence agent is to act on, and how, is the fencer's to say: configurations may leave it out. */
const SAID_BY_FENCER = ['action', 'plug', 'port'];

/**
 * What the cluster takes a fence agent's metadata for: the agent has no `start` and `stop`, but the device has them that
 * it makes.
 */
export function deviceDescription(root: Element): Element {
  const change = (element: Element): Element => {
    const { name, attributes, children } = element;
    if (name === 'parameter' && SAID_BY_FENCER.includes(attributes.name ?? ''))
      return { ...element, attributes: { ...attributes, required: '0' } };
    const more =
      name === 'actions' ? ['stop', 'start'].map((each) => newElement('action', { name: each, timeout: '20s' })) : [];
    return { ...element, children: [...children.map(change), ...more] };
  };
  return change(root);
}

/** Reads what an agent prints for `meta-data`. */
export function readMetadata(
  id: { standard: string; provider: string | null; type: string },
  text: string,
): DescribedAgent | MetadataProblem {
  let root: Element;
  try {
    root = parseXml(text);
  } catch (error) {
    if (!(error instanceof XmlError)) throw error;
    const at = `line ${error.line}`;
    return { reason: `${error.message}, ${at}, column ${error.column} (<string>, ${at})`, whole: false };
  }
  if (id.standard === 'stonith') root = deviceDescription(root);
  if (root.name !== 'resource-agent')
    return { reason: `Expecting element resource-agent, got ${root.name}, line 1`, whole: false };
  const version = words(childNamed(root, 'version')) ?? '1.0';
  const name = [id.standard, id.provider, id.type].filter((part) => part !== null).join(':');
  if (!VERSIONS.includes(version)) {
    const supported = VERSIONS.map((each) => `'${each}'`).join(', ');
    return {
      reason: `Unable to process agent '${name}' as it implements unsupported OCF version '${version}', supported versions are: ${supported}`,
      whole: true,
    };
  }
  const actions: AgentAction[] = (childNamed(root, 'actions')?.children ?? [])
    .filter((each) => each.name === 'action')
    .map((each) => ({ ...each.attributes }));
  const parameters = (childNamed(root, 'parameters')?.children ?? []).filter((each) => each.name === 'parameter');
  return {
    ...id,
    shortdesc: words(childNamed(root, 'shortdesc')) ?? root.attributes.shortdesc ?? null,
    longdesc: words(childNamed(root, 'longdesc')),
    parameters: parameters.map((each) => parameterOf(each, parameters)),
    actions,
  };
}
