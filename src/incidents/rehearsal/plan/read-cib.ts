/** Reads a real cluster's CIB into the form of the simulated release, and refuses what is beyond the limits. */

import { isKnownSchema } from '../../../pacemaker/cib/schema';
import { upgradeOld } from '../../../pacemaker/cib/upgrade';
import { COURSE } from '../../../pacemaker/release/course';
import type { ToolSetName } from '../../../world/tool-set';
import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import { parseXml, XmlError } from '../../../xml/parse';
import { childNamed, descendant, walk } from '../../../xml/walk';
import { translateNewer } from '../../newer-cib';
import { repeatedId } from '../../schedule';
import type { Secrets } from '../../secrets';
import { laterVersions, toolSetOfCib } from '../../tool-set';
import { NODES_MAX, RESOURCES_MAX, RehearsalError } from '../refusals';

/** `tools` is the chosen tool set, or else that of the CIB. `newer` names a later Pacemaker that wrote it. */
export function readCib(text: string, secrets: Secrets, chosen?: ToolSetName) {
  const given = parsed(text);
  if (given.name !== 'cib' || !childNamed(given, 'configuration')) throw new RehearsalError('no-cib');
  checkSize(given);
  checkNames(given, secrets);
  const twice = repeatedId(given);
  if (twice !== null) throw new RehearsalError('invalid', secrets.mask(`ID ${twice} redefined`));
  const tools = chosen ?? toolSetOfCib(given);
  const newer = laterVersions(given, tools);
  const { cib } = upgradeOld(given);
  translateNewer(cib);
  if (!isKnownSchema(cib)) cib.attributes['validate-with'] = COURSE.cib.newestSchema;
  for (const name of ['execution-date', 'no-quorum-panic']) delete cib.attributes[name];
  if (!childNamed(cib, 'status')) cib.children.push(element('status'));
  // Releases before 1.1.14 tracked their probes with this attribute.
  for (const set of walk(childNamed(cib, 'status') as Element))
    set.children = set.children.filter(({ attributes }) => attributes.name !== 'probe_complete');
  return { cib, newer, tools };
}

function parsed(text: string): Element {
  try {
    return parseXml(text);
  } catch (error) {
    // The parser's message quotes the text, which may be a password.
    if (error instanceof XmlError) throw new RehearsalError('bad-xml', error.line);
    throw error;
  }
}

const partsOf = (cib: Element, section: string): Element[] => [
  ...walk(descendant(cib, 'configuration', section) ?? element(section)),
];

/** This comes before the scheduler reads the CIB, which is slow for a huge one. */
function checkSize(cib: Element): void {
  const resources = partsOf(cib, 'resources');
  const primitives = resources.filter(({ name }) => name === 'primitive');
  const nodes = new Set([
    ...partsOf(cib, 'nodes').flatMap(({ name, attributes: { uname, type } }) =>
      name === 'node' && type !== 'remote' ? (uname ?? []) : [],
    ),
    ...primitives.flatMap(({ attributes: { id, provider, type } }) =>
      provider === 'pacemaker' && type === 'remote' ? (id ?? []) : [],
    ),
  ]);
  if (nodes.size > NODES_MAX) throw new RehearsalError('too-many-nodes', nodes.size);
  const instances = [...resources, ...partsOf(cib, 'rsc_defaults')].map(({ attributes: { name, value, replicas } }) =>
    Math.trunc(Number(name === 'clone-max' ? value : replicas) || 0),
  );
  const count = instances.reduce((most, each) => Math.max(most, each), primitives.length);
  if (count > RESOURCES_MAX) throw new RehearsalError('too-many-resources', count);
}

const NODE_NAME = /^[A-Za-z0-9][\w.:-]{0,254}$/;
/** Wide enough for an id of the schema, a path to an init script and a unit's instance. */
const NAME = /^[\p{L}\p{N}_/][\p{L}\p{M}\p{N}_.:@/+-]{0,254}$/u;
const RESOURCES = ['primitive', 'template', 'group', 'clone', 'master', 'bundle', 'lrm_resource'];

export function checkNodeName(name: string, secrets: Secrets): void {
  if (!NODE_NAME.test(name)) throw new RehearsalError('bad-name', secrets.mask(name));
}

/** These names go into commands, paths and configuration files, where they must not be taken for syntax. */
function checkNames(cib: Element, secrets: Secrets): void {
  for (const { name, attributes } of walk(cib)) {
    const { id, uname = id, provider, type } = attributes;
    if (name === 'node' || name === 'node_state') checkNodeName(uname ?? '', secrets);
    if (!RESOURCES.includes(name)) continue;
    const names = [id ?? '', attributes.class, provider, type];
    const bad = id?.includes('/') ? id : names.find((each) => each !== undefined && !NAME.test(each));
    if (bad !== undefined) throw new RehearsalError('bad-name', secrets.mask(bad));
  }
}
