/** Runs the scheduler on a real cluster's CIB, so that it decides as that cluster did. */

import { setEntry } from '../kernel/records';
import { baseName } from '../machine/files';
import { upgradeOld } from '../pacemaker/cib/upgrade';
import { runScheduler, type SchedulerResult } from '../pacemaker/scheduler/index';
import { readStatus } from '../pacemaker/scheduler/state';
import { digestTask, parameterDigest } from '../pacemaker/scheduler/state/status/digests';
import type { Element } from '../world/xml';
import { element } from '../xml/new';
import { parseXml, XmlError } from '../xml/parse';
import { descendant, walk } from '../xml/walk';
import type { Input } from './files/inputs';
import { newerVersion, translateNewer } from './newer-cib';
import { IncidentError, printable } from './problems';
import type { Secrets } from './secrets';

export interface Scheduled {
  readonly result: SchedulerResult;
  /** The version of a newer Pacemaker that wrote the input. */
  readonly newer: string | null;
  /** Why Pacemaker would refuse it; null if it would not. */
  readonly problem: string | null;
}

/** Elements whose `id` names another element, or is no XML id. */
const REFERENCES = ['resource_ref', 'obj_ref', 'role', 'role_ref', 'node', 'acl_target', 'acl_group'];

/** Throws IncidentError. */
export function schedule(input: Input, secrets: Secrets): Scheduled {
  try {
    const given = parseXml(input.text);
    if (given.name !== 'cib' || !descendant(given, 'configuration')) throw new IncidentError('no-cib', input.path);
    const newer = newerVersion(given);
    const { cib } = upgradeOld(given);
    translateNewer(cib);
    makePresentable(cib, secrets);
    if (input.isSnapshot && !input.hasStatus) assumeNodesJoined(cib);
    if (input.isSnapshot || /value=["']\*{4}/.test(input.text)) trustBlankedParameters(cib, input);
    const twice = repeatedId(cib);
    const flaw = twice === null ? danglingReference(cib) : `ID ${twice} redefined`;
    const problem = flaw && `${baseName(input.path)}: ${flaw}`;
    return { result: runScheduler(cib, input.time, { isDaemon: true }), newer, problem };
  } catch (error) {
    throw refusalFor(error, input.path, secrets);
  }
}

/** Whatever one odd input does to the scheduler, the others are still worth showing. */
function refusalFor(error: unknown, path: string, secrets: Secrets): IncidentError {
  if (error instanceof IncidentError) return error;
  if (error instanceof XmlError)
    return new IncidentError('bad-xml', path, secrets.quote(`line ${error.line}: ${error.message.trim()}`));
  return new IncidentError('internal', path, secrets.quote(String(error)));
}

/** Editing a file before it is shared often makes two ids alike. The schema is not checked, since a newer one may allow more. */
export function repeatedId(cib: Element): string | null {
  const ids = new Set<string>();
  for (const { name, attributes } of walk(descendant(cib, 'configuration') ?? cib)) {
    const { id } = attributes;
    if (id === undefined || REFERENCES.includes(name)) continue;
    if (ids.has(id)) return id;
    ids.add(id);
  }
  return null;
}

/** A resource that was removed by hand leaves its constraints behind. */
function danglingReference(cib: Element): string | null {
  const constraints = descendant(cib, 'configuration', 'constraints');
  const defined = [...walk(descendant(cib, 'configuration') ?? cib)].filter(({ name }) => !REFERENCES.includes(name));
  const ids = new Set(defined.map(({ attributes }) => attributes.id));
  for (const { name, attributes } of constraints ? walk(constraints) : []) {
    const named =
      name === 'resource_ref'
        ? [attributes.id]
        : [attributes.rsc, attributes['with-rsc'], attributes.first, attributes.then];
    const unknown = named.find((id) => id !== undefined && !ids.has(id));
    if (unknown) return `${name} references an unknown ID "${unknown}"`;
  }
  return null;
}

/** Cleans what the scheduler passes on to the reader. Parameters stay, since their digests decide about restarts. */
function makePresentable(cib: Element, secrets: Secrets): void {
  for (const { attributes } of walk(cib))
    for (const [name, value] of Object.entries(attributes))
      if (name !== 'value')
        setEntry(attributes, name, name === 'exit-reason' ? secrets.quote(value) : printable(value));
}

/** Without a status, the scheduler would only want to fence every node. */
function assumeNodesJoined(cib: Element): void {
  const joined = { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' };
  const states = (descendant(cib, 'configuration', 'nodes')?.children ?? [])
    .filter(({ attributes }) => attributes.type !== 'remote')
    .map(({ attributes: { id = '', uname = '' } }) => element('node_state', { id, uname, ...joined }));
  cib.children = [...cib.children.filter(({ name }) => name !== 'status'), { ...element('status'), children: states }];
  cib.attributes['have-quorum'] = '1';
}

/**
 * crm_report replaces passwords with asterisks, which would look like a change of parameters. The history of such a resource
 * gets the digests of the blanked values, unless its `op-secure-digest` shows that another parameter has changed. In a saved CIB,
 * where only private parameters differ, its owner has probably replaced them by hand.
 */
function trustBlankedParameters(cib: Element, { time, isSnapshot }: Input): void {
  const cluster = readStatus(cib, time);
  for (const node of cluster.nodes) {
    for (const { resource, entries } of node.histories) {
      const blanked = [...cluster.parameters(resource, node)].filter(([, value]) => /^\*{4,}$/.test(value));
      for (const entry of blanked.length > 0 || isSnapshot ? entries : []) {
        const { attributes } = entry.xml;
        const privateNames = (attributes['op-secure-params'] ?? '').split(' ');
        const canTell = attributes['op-secure-digest'] && blanked.every(([name]) => privateNames.includes(name));
        if ((canTell || blanked.length === 0) && cluster.definitionChange(resource, node, entry) !== 'private')
          continue;
        const parameters = cluster.digestParameters(resource, digestTask(entry), entry.intervalMs, node);
        attributes['op-digest'] = parameterDigest(parameters);
        delete attributes['op-restart-digest'];
      }
    }
  }
}
