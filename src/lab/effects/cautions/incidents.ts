/** What the machines went through after a step. It may be over by the next one, so it is read from the history. */
import type { HistoryEntry, HistoryKind } from '../../../world/history';
import type { World } from '../../../world/world';
import { effectsBetween } from '../facts';
import type { Step } from './step';

const eventsOf = <Kind extends HistoryKind>({ before, settled }: Step, ...kinds: Kind[]) =>
  settled.history.filter(
    ({ id, kind }) => id >= before.sequence && kinds.includes(kind as Kind),
  ) as HistoryEntry<Kind>[];

export const machinesWith =
  (...kinds: HistoryKind[]) =>
  (step: Step): string[] =>
    eventsOf(step, ...kinds).map(({ machine }) => machine ?? '');

export function powerLosses(step: Step): string[] {
  const orderly = machinesWith('power.shutdown')(step);
  return machinesWith('power.off')(step).filter((name) => !orderly.includes(name));
}

export const fencedNodes = (step: Step): string[] =>
  eventsOf(step, 'pacemaker.fenced').flatMap(({ facts }) => (facts.ok && facts.action !== 'on' ? facts.node : []));

export const usedTwice = (step: Step): string[] =>
  eventsOf(step, 'danger.active-twice', 'danger.mounted-twice', 'danger.ticket-twice').map(({ facts }) => facts.what);

export const damagedData = (step: Step): string[] => [
  ...eventsOf(step, 'filesystem.torn').map(({ facts }) => facts.device),
  ...eventsOf(step, 'guest.torn').map(({ facts }) => facts.domain),
];

export const failedResources = (step: Step): string[] =>
  eventsOf(step, 'resource.failed').map(({ facts }) => facts.resource);

export const changedFilters = ({ before, after }: Step): string[] =>
  effectsBetween(before, after).flatMap(({ subject, key }) => (key.startsWith('filter ') ? subject : []));

const runningNodes = ({ machines }: World) =>
  Object.values(machines).flatMap(({ name, corosync }) => (corosync ? name : []));

export const stoppedTogether = ({ before, after }: Step): string[] =>
  runningNodes(before).length > 1 && runningNodes(after).length === 0 ? runningNodes(before) : [];
