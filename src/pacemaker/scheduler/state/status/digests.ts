/** Digests of parameters, by which the scheduler notices that a definition has changed since an operation ran. */

import { entryOf } from '../../../../kernel/records';
import { diskDigest } from '../../../cib/digest';
import type { DefinitionChange, HistoryEntry } from '../../model/history';
import type { Node, Primitive } from '../../model/resource';
import { ADDRESS_OF_HOST } from '../configuration/bundle';
import type { Definitions } from '../configuration/operations';

const TIMEOUT = 'CRM_meta_timeout';

/** A cache of digests, since the same parameter sets recur on every node and in every transition. */
const known = new Map<string, string>();
const MOST_KNOWN = 4096;

/** The MD5 digest of a `parameters` element that has the parameters as attributes, sorted by name. */
export function parameterDigest(parameters: ReadonlyMap<string, string>): string {
  let key = '';
  parameters.forEach((value, name) => {
    key += `${name}\0${value}\0`;
  });
  let digest = known.get(key);
  if (digest === undefined) {
    const sorted = [...parameters].sort(([a], [b]) => (a < b ? -1 : 1));
    digest = diskDigest({ name: 'parameters', attributes: Object.fromEntries(sorted), children: [] });
    if (known.size >= MOST_KNOWN) known.clear();
    known.set(key, digest);
  }
  return digest;
}

/** Whether a parameter is used by the fencer itself and not passed to the fence agent. */
export const isFenceParameter = (name: string): boolean =>
  name.startsWith('pcmk_') || name === 'provides' || name === 'stonith-timeout';

/**
 * The task whose parameters a history entry is compared with. Every non-recurring operation is compared with the start.
 */
export const digestTask = ({ task, intervalMs }: HistoryEntry): string => (intervalMs > 0 ? task : 'start');

export function digestParameters(
  definitions: Definitions,
  resource: Primitive,
  task: string,
  intervalMs: number,
  node: Node,
): Map<string, string> {
  const parameters = new Map<string, string>();
  const add = (value: string, name: string) => {
    if (name !== 'pcmk_external_ip' && !name.startsWith('CRM_meta_')) parameters.set(name, value);
  };
  definitions.parameters(resource, node).forEach(add);
  definitions.ownParameters(resource, task, intervalMs, node).forEach(add);
  const host = resource.container?.status.activeOn[0];
  if (host && parameters.get('addr') === ADDRESS_OF_HOST) parameters.set('addr', host.name);
  if (intervalMs > 0)
    parameters.set(TIMEOUT, String(definitions.operation(resource, task, intervalMs, node).timeoutMs));
  return parameters;
}

/**
 * A cache of digests, keyed by a resource's parameters (shared by clone instances) and a recurring operation's timeout.
 */
const sharedDigests = new WeakMap<ReadonlyMap<string, string>, Map<number, string>>();

/** The digest that an entry's operation would have if it ran now. */
function presentDigest(definitions: Definitions, resource: Primitive, node: Node, entry: HistoryEntry): string {
  const { intervalMs } = entry;
  const task = digestTask(entry);
  const compute = () => parameterDigest(digestParameters(definitions, resource, task, intervalMs, node));
  if (resource.container || definitions.ownParameters(resource, task, intervalMs, node).size > 0) return compute();
  const parameters = definitions.parameters(resource, node);
  const timeoutMs = intervalMs > 0 ? definitions.operation(resource, task, intervalMs, node).timeoutMs : -1;
  const digests = sharedDigests.get(parameters) ?? new Map<number, string>();
  if (!digests.has(timeoutMs)) sharedDigests.set(parameters, digests.set(timeoutMs, compute()));
  return digests.get(timeoutMs) as string;
}

const namesIn = (list = ''): string[] => list.trim().split(/\s+/);

export function definitionChange(
  definitions: Definitions,
  resource: Primitive,
  node: Node,
  entry: HistoryEntry,
  sanitized: boolean,
): DefinitionChange {
  const recorded = entry.xml.attributes;
  if (recorded['op-digest'] === undefined) return 'unknown';
  if (recorded['op-digest'] === presentDigest(definitions, resource, node, entry)) return 'none';

  const parameters = digestParameters(definitions, resource, digestTask(entry), entry.intervalMs, node);
  const matches = (digest: string, counts: (name: string) => boolean) =>
    entryOf(recorded, digest) === parameterDigest(new Map([...parameters].filter(([name]) => counts(name))));
  const secrets = namesIn(recorded['op-secure-params']);
  const isPublic = (name: string) =>
    name !== TIMEOUT && !secrets.includes(name) && !(resource.isFenceDevice && isFenceParameter(name));
  if (sanitized && matches('op-secure-digest', isPublic)) return 'private';
  const fixed =
    recorded['op-force-restart'] === undefined ? [...parameters.keys()] : namesIn(recorded['op-force-restart']);
  if (entry.intervalMs > 0) return 'reloadable';
  // A start with its own parameters forces a restart, because a reload would not receive them.
  const hasOwn = definitions.ownParameters(resource, 'start', 0, node).size > 0;
  return !hasOwn && matches('op-restart-digest', (name) => fixed.includes(name)) ? 'reloadable' : 'restart';
}
