/** Statements about what the cluster is doing and waiting for, apart from fencing. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import { DELAYS, type WaitKind } from '../../../../views/mechanism-view';
import type { Statement, ToldWait } from './statement';
import { fencedMounts } from './storage';

const waitsFor = ({ mechanism }: PublicView, kind: WaitKind) => mechanism.waits.filter((wait) => wait.kind === kind);

export const machinesAwaiting = (view: PublicView, kind: WaitKind): string[] =>
  [...new Set(waitsFor(view, kind).map(({ machine }) => machine))].sort();

export function membershipWaits(view: PublicView): Statement[] {
  const down = view.health.issues
    .flatMap(({ kind, node }) => (kind === 'silent' && node) || [])
    .filter((node) => entryOf(view.machines, node)?.power !== 'running');

  const all: Statement[] = [
    { kind: 'consensus', tone: 'warn', subject: machinesAwaiting(view, 'consensus') },
    { kind: 'token', tone: 'warn', subject: machinesAwaiting(view, 'token'), down },
    { kind: 'qdevice', tone: 'warn', subject: machinesAwaiting(view, 'qdevice') },
  ];
  return all.filter(({ subject }) => subject.length > 0);
}

/** A failure that the cluster has yet to find, and what it is doing to a service. */
export function recoverySteps(view: PublicView): Statement[] {
  const { unnoticed, waits, steps } = view.mechanism;
  // Nobody waits for what a fenced node does on its own.
  const fenced = fencedMounts(view);
  const failures = unnoticed
    .filter(({ kind, machine }) => kind === 'failure' && !fenced.includes(machine))
    .map(({ machine, resource }): Statement => {
      const isMonitored = waits.some((wait) => wait.machine === machine && wait.subject?.split(' ')[0] === resource);
      return { kind: 'unnoticed', tone: 'warn', subject: [resource], machine, isMonitored };
    });
  const running = steps
    .filter(({ isRunning, resource }) => isRunning && !entryOf(view.resources, resource)?.isFenceDevice)
    .filter(({ machine }) => !fenced.includes(machine))
    .map((step): Statement => ({ kind: 'step', tone: 'warn', subject: [step.resource], step }));

  return [...failures, ...running];
}

export function holds({ hold, resources, health }: PublicView): Statement[] {
  if (Object.keys(resources).length === 0 || health.issues.some(({ kind }) => kind === 'no-quorum')) return [];
  if (hold === 'stop-all') return [{ kind: 'all-stopped', tone: 'warn', subject: [] }];
  return hold === 'no-fencing' ? [{ kind: 'needs-fence-device', tone: 'warn', subject: [] }] : [];
}

const TOLD_WAITS: readonly ToldWait[] = [
  'demote',
  'stop',
  'promote',
  'start',
  'action',
  'dampen',
  'monitoring',
  'monitor',
  'last-man',
];

export function timers(view: PublicView): Statement[] {
  const fenced = fencedMounts(view);
  const isAwaited = ({ machine }: { machine: string }) => !fenced.includes(machine);

  // Machines that wait for the same thing share a statement.
  const waits = TOLD_WAITS.flatMap((wait) =>
    [...Map.groupBy(waitsFor(view, wait).filter(isAwaited), ({ subject = '' }) => subject)].map(
      ([of, same]): Statement => ({
        kind: 'wait',
        tone: 'warn',
        subject: same.map(({ machine }) => machine).sort(),
        wait,
        of,
      }),
    ),
  );

  // These can take minutes, which is too long to keep the cause back.
  const cause = view.health.isCauseLatent ? undefined : view.health.cause;
  const delays = DELAYS.flatMap((delay) =>
    waitsFor(view, delay).map(
      ({ machine, subject: of = '' }): Statement => ({
        kind: 'delay',
        tone: 'warn',
        subject: [machine],
        delay,
        of,
        cause,
      }),
    ),
  );

  const planned = view.mechanism.steps
    .filter(isAwaited)
    .slice(0, 1)
    .map((step): Statement => ({ kind: 'planned', tone: 'warn', subject: [step.resource], step }));
  const blocked = Object.values(view.resources).flatMap(({ id, kind, places }) =>
    places
      .filter(({ state }) => state === 'blocked' && kind !== 'group')
      .map(({ machine }): Statement => ({ kind: 'blocked', tone: 'warn', subject: [id], machine })),
  );

  return [...waits, ...delays, ...planned, ...blocked];
}
