/** Pasted statuses as evidence: the state that the newest shows, and the failures and fencing of all. */

import type { Translated } from '../../../text/translated';
import { isDown, isSpareReplica, type ResourceState } from '../../account/cluster-state';
import type { Statement } from '../../account/statement';
import type { Source } from '../../evidence/source';
import type { MonitorStatus } from '../../files/crm-mon';
import { failureEvent, fencingEvent, timeIn } from '../../files/status-events';
import type { LogLine } from '../../logs/parse';
import type { Secrets } from '../../secrets';
import type { Line } from '../lines';
import { say } from '../messages';
import type { StatusText } from './index';
import { explanationsOf, resourcesOf } from './state';

/** Its own time, else that of its latest entry. */
export function timeOfStatus({ updated, failures, fencing }: StatusText, zone: number): number | null {
  const times = [...failures, ...fencing].flatMap(
    ({ fields }) => timeIn(fields['last-rc-change'] ?? fields.completed, zone) ?? [],
  );
  return timeIn(updated, zone) ?? times.sort((a, b) => b - a)[0] ?? null;
}

/** By their dates if all have one, else as they were pasted. A whole one outranks a few lines that were quoted from it. */
export function newestStatus(statuses: readonly StatusText[]): StatusText | undefined {
  const partsOf = ({ nodes, instances }: StatusText) => Math.sign(nodes.length) + 2 * Math.sign(instances.length);
  const most = statuses.reduce((parts, each) => Math.max(parts, partsOf(each)), 0);
  const states = statuses.filter((each) => (each.dc && each.nodes.length > 0) || partsOf(each) === most);
  if (states.every(({ updated }) => updated))
    states.sort((a, b) => Number(timeOfStatus(a, 0)) - Number(timeOfStatus(b, 0)));
  return states.at(-1);
}

/** Whether no newer status has one of its members. Each side of a split knows only its own pending fencing. */
function isLastOfItsSide(status: StatusText, statuses: readonly StatusText[]): boolean {
  const members = status.nodes.flatMap(({ name, isOnline }) => (isOnline ? name : []));
  const side = statuses.filter(({ nodes }) => nodes.some(({ name, isOnline }) => isOnline && members.includes(name)));

  return status === newestStatus(side);
}

/** `otherwise` is the time to show if no status has any. */
export function monitorStatusOf(
  statuses: readonly StatusText[],
  otherwise: number,
  zone: number,
  secrets: Secrets,
): MonitorStatus | null {
  const newest = newestStatus(statuses);
  if (!newest) return null;
  const [time = otherwise] = statuses.flatMap((each) => timeOfStatus(each, zone) ?? []).sort((a, b) => b - a);
  const cite = ({ file, number, text }: Line): LogLine[] => [
    { time, node: '', daemon: 'crm_mon', level: 'notice', text, file, line: number, blur: 999 },
  ];
  const contextOf = (status: StatusText) => ({ time: timeIn(status.updated, zone) ?? time, zone, secrets });
  const isCurrent = (status: StatusText) => status === newest || isLastOfItsSide(status, statuses);
  const entriesOf = (list: 'failures' | 'fencing') => [
    ...new Map(
      statuses
        .toReversed()
        .flatMap((status) =>
          status[list]
            .filter(({ fields }) => list === 'failures' || fields.status !== 'pending' || isCurrent(status))
            .map((entry) => [JSON.stringify(entry.fields), { ...entry, status }]),
        ),
    ).values(),
  ];
  const failuresOf = (isDated: boolean) =>
    entriesOf('failures')
      .filter(({ fields }) => Boolean(fields['last-rc-change']) === isDated)
      .map(({ fields, line, status }) => failureEvent(fields, cite(line), contextOf(status)));
  const events = [
    ...failuresOf(true),
    ...entriesOf('fencing')
      .filter(({ fields }) => fields.action !== 'on')
      .map(({ fields, line, status }) => fencingEvent(fields, cite(line), contextOf(status))),
  ];
  const recorded = newest.failures.map(({ fields, line }) => failureEvent(fields, cite(line), contextOf(newest)));
  const hasNoDc = newest.dc === 'NONE';
  const isStarting = hasNoDc && !newest.nodes.some(({ isOnline }) => isOnline);
  const resources = isStarting ? [] : resourcesOf(newest, [...recorded, ...newest.failCounts], cite);
  const warnings = newest.warnings.map(({ text }) => say((t) => t.warning(secrets.quote(text))));
  const state = {
    time,
    dc: hasNoDc ? null : (newest.dc ?? null),
    isQuorate: newest.isQuorate ?? null,
    isInMaintenance: newest.isInMaintenance,
    isStarting,
    nodes: [
      ...new Map(
        newest.nodes.map(({ name, condition, isRemote, line }) => [
          name,
          { name, condition, isRemote, sources: cite(line) },
        ]),
      ).values(),
    ],
    resources,
    unlisted: [...Map.groupBy(recorded, ({ resource }) => resource)]
      .map(([id, own]) => ({
        id,
        failedOn: [...new Set(own.map(({ node }) => node))],
        failureSources: own.flatMap(({ sources }) => sources),
      }))
      .filter(
        (failed) =>
          failed.id !== '' &&
          !resources.some(
            ({ id, failureSources }) =>
              id === failed.id || failureSources?.some((source) => failed.failureSources.includes(source)),
          ),
      ),
    explanations: [
      ...[
        ...(hasNoDc ? [say((t) => t.noDc)] : []),
        ...warnings,
        ...fencingProblems(newest),
        ...omittedFailures(newest, statuses),
      ].map((text) => ({
        text,
        isDisabled: false,
      })),
      ...explanationsOf(newest, resources),
    ],
    sources: cite(newest.first),
  };
  const down = isStarting ? [] : downIn(resources, newest, state.sources);
  const isPartial = !listsAllResources(newest) || !listsAllNodes(newest);
  return {
    state,
    version: newest.version ?? null,
    events,
    pasted: {
      cluster: newest.cluster ?? null,
      host: newest.host,
      isDated: newest.updated !== undefined,
      listsAllNodes: listsAllNodes(newest),
      down,
      undated: failuresOf(false),
      isPartial,
    },
  };
}

/** Lines without a header may have been quoted from another status, without its failures. */
function omittedFailures(newest: StatusText, statuses: readonly StatusText[]): Translated[] {
  const isFragment = newest.dc === undefined && !newest.isListClosed && newest.failures.length === 0;

  return isFragment && statuses.some(({ failures }) => failures.length > 0) ? [say((t) => t.omittedFailures)] : [];
}

/** Mistakes in fencing that leave every node and resource looking well. */
function fencingProblems(status: StatusText): Translated[] {
  const failed = status.fencing.flatMap(({ fields }) => (fields.status === 'failed' && fields.target) || []);
  const unknown = [...new Set(failed)].filter(
    (target) => listsAllNodes(status) && !status.nodes.some(({ name }) => name === target),
  );

  // A clone's summary names no agent, and may stand for a real device.
  const agents = status.instances.flatMap(({ fenceAgent }) => fenceAgent ?? []);
  const hasOnlyHeuristics = agents.length > 0 && agents.every((agent) => agent === 'fence_heuristics_ping');
  return [
    ...stoppedDevices(status),
    ...unknown.map((name) => say((t) => t.unknownTarget(name))),
    ...(hasOnlyHeuristics && listsAllResources(status) && !status.instances.some(({ isList }) => isList)
      ? [say((t) => t.onlyHeuristics)]
      : []),
  ];
}

/** Without quorum, a DC or a node to run on, or if it is disabled, a stopped device says nothing about fencing. */
function stoppedDevices(status: StatusText): Translated[] {
  const devices = status.instances.filter(({ fenceAgent }) => fenceAgent !== undefined);
  const running = new Set(devices.flatMap(({ id, role }) => (role === 'Stopped' ? [] : id)));
  const stopped = devices.filter(({ id, role, flags }) => role === 'Stopped' && flags.length === 0 && !running.has(id));
  if (stopped.length === 0 || status.isQuorate === false || status.dc === 'NONE') return [];

  const online = status.nodes.filter(({ condition }) => condition === 'online');
  if (online.length === 0 && status.nodes.length > 0) return [];

  // A node that runs anything has been unfenced.
  const busy = new Set(status.instances.flatMap(({ role, nodes }) => (role === 'Stopped' ? [] : nodes)));
  const areAllUnfenced = online.length > 0 && online.every(({ name }) => busy.has(name));

  const namesOf = (some: typeof devices) => [...new Set(some.map(({ id }) => id))].join(', ');
  const unfencing = stopped.filter(({ fenceAgent }) => fenceAgent === 'fence_scsi' || fenceAgent === 'fence_mpath');
  const isAll =
    running.size === 0 &&
    !status.instances.some(({ isList }) => isList) &&
    (listsAllResources(status) || status.instances.length === status.instanceCount);

  return [
    ...(isAll ? [say((t) => t.noDeviceRuns(namesOf(stopped)))] : []),
    ...(unfencing.length > 0 && !areAllUnfenced ? [say((t) => t.unfencing(namesOf(unfencing)))] : []),
  ];
}

export const listsAllNodes = ({ nodes, nodeCount = 1, instances }: StatusText): boolean =>
  // Stopped guest nodes are counted but not listed, so a short list is whole if the resources follow it.
  nodes.length >= (instances.length > 0 ? 1 : nodeCount);

export function listsAllResources({
  instances,
  instanceCount = 0,
  isListClosed,
  isActiveOnly,
  unread,
}: StatusText): boolean {
  const listed = instances.reduce((sum, { isList, nodes }) => sum + (isList ? nodes.length : 1), 0);
  const mayBeCut = !isListClosed && listed < instanceCount;
  return (
    listed > 0 && !mayBeCut && !isActiveOnly && !unread.some(({ text }) => /Stopped|FAILED|\(\w+:|: \[/.test(text))
  );
}

function downIn(resources: readonly ResourceState[], status: StatusText, sources: readonly Source[]): Statement[] {
  const about = (topic: 'down' | 'unpromoted' | 'spareReplicas', some: readonly ResourceState[]): Statement[] => {
    if (some.length === 0) return [];

    const text = say((t) => t[topic](some.map(({ id }) => id).join(', ')));
    return [{ text, time: null, sources: some.flatMap((each) => each.sources ?? sources) }];
  };
  const spare = resources.filter((each) => isSpareReplica(each, resources));
  const placeless = resources.filter(({ places, condition }) => places.length === 0 && condition !== 'explained');
  const isWell =
    listsAllResources(status) &&
    placeless.length === 0 &&
    resources.every(({ condition }) => ['sound', 'explained', 'unmanaged'].includes(condition)) &&
    status.nodes.every(({ condition }) => condition !== 'unclean');
  return [
    ...about(
      'down',
      resources.filter((each) => isDown(each) && !spare.includes(each)),
    ),
    ...about(
      'unpromoted',
      resources.filter(({ condition }) => condition === 'unpromoted'),
    ),
    ...about('spareReplicas', spare),
    ...(isWell ? [{ text: say((t) => t.nothingDown), time: null, sources }] : []),
  ];
}
