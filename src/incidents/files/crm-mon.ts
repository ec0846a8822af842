/** Reads the XML of `crm_mon --output-as=xml` and of the older `--as-xml`. */

import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { parseXml, XmlError } from '../../xml/parse';
import { childNamed, descendant, walk } from '../../xml/walk';
import type { ClusterState, ResourceState } from '../account/cluster-state';
import type { Statement } from '../account/statement';
import type { LogLine } from '../logs/parse';
import { say } from '../pasted/messages';
import { IncidentError } from '../problems';
import type { Secrets } from '../secrets';
import type { FailureEvent, FencingEvent } from '../story/events';
import { failureEvent, fencingEvent, timeIn } from './status-events';

export interface MonitorStatus {
  readonly state: ClusterState;
  readonly version: string | null;
  /** From its failed actions and its fencing history. */
  readonly events: (FailureEvent | FencingEvent)[];
  /** Of a status that was pasted as text. A partial one may not list every node and resource. */
  readonly pasted?: {
    readonly cluster: string | null;
    /** Where it was printed, if the text says so. */
    readonly host?: string;
    readonly isDated: boolean;
    readonly listsAllNodes: boolean;
    readonly down: readonly Statement[];
    /** The failures that it lists without a time, as older releases do. They are not among `events`. */
    readonly undated: readonly FailureEvent[];
    readonly isPartial: boolean;
  };
}

const isSet = ({ attributes }: Element, name: string) => entryOf(attributes, name) === 'true';

function resourceOf(
  id: string,
  instances: readonly Element[],
  failures: readonly FailureEvent[],
  lost: readonly string[],
): ResourceState {
  const places = instances
    .filter((each) => !isSet(each, 'failed'))
    .flatMap(({ attributes: { role = '' }, children }) =>
      children.map(({ attributes }) => ({
        node: attributes.name ?? '',
        role: /^(Promoted|Master)$/.test(role) ? ('promoted' as const) : ('running' as const),
      })),
    );
  const conditions = {
    blocked: instances.some((each) => isSet(each, 'blocked')),
    failed: instances.some((each) => isSet(each, 'failed')),
    stopped: places.length === 0,
    unpromoted:
      instances.some(({ attributes }) => /^(Unpromoted|Slave)$/.test(attributes.role ?? '')) &&
      !places.some(({ role }) => role === 'promoted'),
    unmanaged: instances.some(({ attributes }) => attributes.managed === 'false'),
  };
  const condition =
    (Object.keys(conditions) as (keyof typeof conditions)[]).find((name) => conditions[name]) ?? 'sound';
  const failedOn = new Set(failures.filter(({ resource }) => resource === id).map(({ node }) => node));
  return { id, places: places.filter(({ node }) => !lost.includes(node)), condition, failedOn: [...failedOn] };
}

/** A stopped instance of a clone names no node, so it stands for the online nodes that have none. */
function absentInstances(
  byId: ReadonlyMap<string, readonly Element[]>,
  cloned: ReadonlySet<Element>,
  nodes: readonly Element[],
): ClusterState['explanations'] {
  const available = nodes
    .filter((node) => isSet(node, 'online') && !isSet(node, 'standby') && node.attributes.type !== 'remote')
    .map(({ attributes }) => attributes.name ?? '');

  return [...byId].flatMap(([id, own]) => {
    const active = own.flatMap(({ children }) => children.map(({ attributes }) => attributes.name));
    const idle = available.filter((name) => !active.includes(name));
    const hasStopped = own.some((each) => cloned.has(each) && each.children.length === 0);
    if (!hasStopped || active.length === 0 || idle.length === 0) return [];

    return { text: say((t) => t.absent(id, idle.join(', '))), isDisabled: true };
  });
}

/** Throws IncidentError. */
export function readMonitorStatus(
  { path, text, time: changed }: { path: string; text: string; time: number },
  zone: number,
  secrets: Secrets,
): MonitorStatus {
  const root = parsed(text, path);
  const summary = (name: string) => descendant(root, 'summary', name)?.attributes ?? {};
  const time = timeIn(summary('last_update').time, zone) ?? changed;
  const cite = (what: string): LogLine[] => [
    { time, node: '', daemon: 'crm_mon', level: 'notice', text: what, file: path, line: 0, blur: 999 },
  ];
  const items = (name: string) => childNamed(root, name)?.children ?? [];
  const context = { time, zone, secrets };
  const failures = items('failures').map(({ attributes: failure }) =>
    failureEvent(failure, cite(`<failure op_key="${failure.op_key}" node="${failure.node}">`), context),
  );
  const fencing = items('fence_history')
    .filter(({ attributes }) => attributes.action !== 'on')
    .map(({ attributes: event }) =>
      fencingEvent(event, cite(`<fence_event target="${event.target}" status="${event.status}">`), context),
    );
  const nodes = items('nodes').map((node) => {
    const mode = (['unclean', 'pending', 'maintenance', 'standby'] as const).find((name) => isSet(node, name));
    const condition =
      mode !== 'unclean' && mode !== 'pending' && !isSet(node, 'online')
        ? ('offline' as const)
        : (mode ?? ('online' as const));
    return { name: node.attributes.name ?? '', condition, isRemote: node.attributes.type === 'remote' };
  });
  const lost = items('nodes')
    .filter((node) => !isSet(node, 'online'))
    .map(({ attributes }) => attributes.name ?? '');
  const instances = items('resources')
    .flatMap((each) => [...walk(each)])
    .filter(({ name }) => name === 'resource');
  const byId = Map.groupBy(instances, ({ attributes }) => (attributes.id ?? '').replace(/:\d+$/, ''));
  const cloned = new Set(items('resources').flatMap((each) => (each.name === 'clone' ? [...walk(each)] : [])));
  const bundles = new Map(
    items('resources')
      .filter(({ name }) => name === 'bundle')
      .flatMap((bundle) => [...walk(bundle)].map((each) => [each, bundle.attributes.id] as const)),
  );
  const resources = [...byId].map(([id, own]) => ({
    ...resourceOf(id, own, failures, lost),
    bundle: bundles.get(own[0]),
    hasAddress: own.some(({ attributes }) => attributes.resource_agent?.endsWith(':IPaddr2')),
    mayRunTwice: own.some((each) => cloned.has(each) || each.attributes.resource_agent?.startsWith('stonith:')),
  }));
  const isStarting = summary('current_dc').present === 'false' && lost.length === nodes.length;
  const state: ClusterState = {
    time,
    dc: summary('current_dc').name ?? null,
    isQuorate: summary('current_dc').with_quorum === 'true',
    isInMaintenance: summary('cluster_options')['maintenance-mode'] === 'true',
    isStarting,
    nodes,
    resources: isStarting ? [] : resources,
    explanations: isStarting
      ? [{ text: say((t) => t.noDc), isDisabled: false }]
      : absentInstances(byId, cloned, items('nodes')),
    sources: cite('<summary>'),
  };
  return { state, version: summary('current_dc').version ?? null, events: [...failures, ...fencing] };
}

function parsed(text: string, path: string): Element {
  try {
    return parseXml(/<(crm_mon|pacemaker-result)\s.*<\/\1>/s.exec(text)?.[0] ?? text);
  } catch (error) {
    if (error instanceof XmlError) throw new IncidentError('bad-xml', path, `line ${error.line}`);
    throw error;
  }
}
