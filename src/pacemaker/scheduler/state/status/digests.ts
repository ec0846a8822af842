/** The digests by which a history entry tells whether the resource's definition has changed since. */

import { md5 } from '../../../../machine/md5';
import { escapeAttribute } from '../../../../xml/format';
import { FEATURE_SET } from '../../../cib/version';
import type { Operation } from '../../model/cluster';
import type { DefinitionChange, HistoryEntry } from '../../model/history';
import type { Node, Primitive } from '../../model/resource';
import { compareVersionText } from '../../values/version-text';
import { ADDRESS_OF_HOST } from '../configuration/bundle';
import type { Definitions } from '../configuration/operations';

type Parameters = ReadonlyMap<string, string>;

/** Most resources have the same few sets of parameters on every node, and in every calculation. */
const digests = new Map<string, string>();
const DIGESTS_KEPT = 4096;

/** MD5 of the parameters as an XML element, attributes sorted. */
export function parameterDigest(parameters: Parameters): string {
  let attributes = '';
  for (const name of [...parameters.keys()].sort())
    attributes += ` ${name}="${escapeAttribute(parameters.get(name) ?? '')}"`;
  const known = digests.get(attributes);
  if (known) return known;
  const digest = md5(` <parameters${attributes}/>\n`);
  if (digests.size >= DIGESTS_KEPT) digests.clear();
  digests.set(attributes, digest);
  return digest;
}

/** Options of every fence device, which Pacemaker itself handles. */
export function isFenceParameter(name: string): boolean {
  return /^(provides|stonith-timeout|pcmk_(host_(argument|map|list|check)|delay_(max|base)|action_limit|[a-z]+_(action|timeout|retries)))$/.test(
    name,
  );
}

const NOT_DIGESTED = /^(CRM_meta_.*|crm_feature_set|id|op-digest|on_node|on_node_uuid|pcmk_external_ip)$/;

/** The resource's parameters and the operation's own; of a recurring operation also the timeout. */
export function digestParameters(
  definitions: Definitions,
  resource: Primitive,
  task: string,
  intervalMs: number,
  node: Node,
): Map<string, string> {
  const operation = definitions.operation(resource, task, intervalMs, node);
  const parameters = new Map<string, string>();
  for (const layer of [definitions.parameters(resource, node), operation.parameters])
    for (const [name, value] of layer) if (!NOT_DIGESTED.test(name)) parameters.set(name, value);
  const host = resource.container?.status.activeOn[0];
  if (host && parameters.get('addr') === ADDRESS_OF_HOST) parameters.set('addr', host.name);
  if (intervalMs > 0) parameters.set('CRM_meta_timeout', String(operation.timeoutMs));
  return parameters;
}

/** The instances of a clone share an operation, and mostly their parameters too. */
const lastDigested = new WeakMap<Operation, { given: Parameters; parameters: Parameters; digest: string }>();

function digested(definitions: Definitions, resource: Primitive, task: string, intervalMs: number, node: Node) {
  const operation = definitions.operation(resource, task, intervalMs, node);
  const given = definitions.parameters(resource, node);
  const last = lastDigested.get(operation);
  if (last?.given === given) return last;
  const parameters = digestParameters(definitions, resource, task, intervalMs, node);
  const result = { given, parameters, digest: parameterDigest(parameters) };
  if (resource.instance !== null && !resource.container) lastDigested.set(operation, result);
  return result;
}

/** Whatever found or left the resource active stands in for its start. */
export const digestTask = ({ task, intervalMs }: HistoryEntry): string =>
  intervalMs === 0 && ['monitor', 'promote', 'migrate_from'].includes(task) ? 'start' : task;

const namesIn = (list: string): Set<string> => new Set(list.trim().split(/\s+/));

const digestOf = (parameters: Parameters, isIncluded: (name: string) => boolean): string =>
  parameterDigest(new Map([...parameters].filter(([name]) => isIncluded(name))));

function onlyPrivateChanged(
  resource: Primitive,
  { xml: { attributes } }: HistoryEntry,
  parameters: Parameters,
): boolean {
  const secret = namesIn(attributes['op-secure-params'] ?? 'passwd password');
  // Older releases hashed only what the agent's metadata declares.
  const isOld = compareVersionText(attributes.crm_feature_set ?? FEATURE_SET, '3.16.0') < 0;
  const isUndeclared = (name: string) =>
    name === 'CRM_meta_timeout' || (resource.isFenceDevice && isFenceParameter(name));
  return (
    attributes['op-secure-digest'] ===
    digestOf(parameters, (name) => !secret.has(name) && !(isOld && isUndeclared(name)))
  );
}

/** `sanitized`: the CIB is a saved one, whose passwords may have been blanked. */
export function definitionChange(
  definitions: Definitions,
  resource: Primitive,
  node: Node,
  entry: HistoryEntry,
  sanitized: boolean,
): DefinitionChange {
  const { intervalMs } = entry;
  const task = digestTask(entry);
  const { parameters, digest } = digested(definitions, resource, task, intervalMs, node);
  const { 'op-digest': all, 'op-restart-digest': restart, 'op-force-restart': list } = entry.xml.attributes;
  const fixed = list === undefined ? null : namesIn(list);

  let change: DefinitionChange;
  if (restart !== undefined && restart !== digestOf(parameters, (name) => fixed?.has(name) ?? true)) change = 'restart';
  else if (all === undefined) change = 'unknown';
  else if (all === digest) return 'none';
  else if (intervalMs > 0) change = 'reloadable';
  else {
    const hasOwnParameters = definitions.operation(resource, task, 0, node).parameters.size > 0;
    change = restart === undefined || hasOwnParameters ? 'restart' : 'reloadable';
  }
  return sanitized && onlyPrivateChanged(resource, entry, parameters) ? 'private' : change;
}
