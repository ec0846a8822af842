/**
 * What the test can't see: a service without a client, a setting that isn't simulated, or what a rehearsal's copy lacks.
 * A scenario that depends on it is not judged.
 */

import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import type { Translated } from '../../text/translated';
import type { RehearsalNote } from '../../world/rehearsal';
import type { World } from '../../world/world';
import { unjudgedServices } from '../clients/coverage';
import { resourceOf } from '../judge/kills';
import { promotedOn } from '../judge/roles';
import { BROKEN_COPY } from '../rehearsal-notes';
import type { Baseline } from './baseline';
import { untriedTimes } from './later-times';
import type { Observer } from './observer';
import { REVIEW } from './review-row';
import type { Scenario, StressFault } from './scenarios';

type Dependence = (resource: string, observer: Observer, faults: readonly StressFault[]) => boolean;

const always: Dependence = () => true;

/** Whether a node that gave up the promoted role had to rejoin, or to take the role again. */
const formerPrimaryReturns: Dependence = (resource, { baseline, entries }, faults) => {
  const primaries = [
    ...promotedOn(baseline.world, resource),
    ...entries.flatMap((each) =>
      each.kind === 'resource.promoted' && resourceOf(each) === resource ? each.machine : [],
    ),
  ].filter((machine, at, all) => machine !== all[at - 1]);
  return (
    new Set(primaries).size < primaries.length ||
    faults.some((fault) => fault.kind === 'reboot' && fault.machine === primaries[0])
  );
};

/** By the topic of the note. */
const DEPENDENCES = new Map<string, Dependence>([
  [BROKEN_COPY, always],
  ['bundles', always],
  ['guests', always],
  ['incomplete-text', always],
  ['manual-return', formerPrimaryReturns],
  [
    'local-restart',
    (resource, _, faults) => faults.some((fault) => fault.kind === 'kill' && fault.resource === resource),
  ],
]);

const gapsOf = ({ rehearsal }: World): RehearsalNote[] =>
  rehearsal?.notes.filter(({ topic }) => DEPENDENCES.has(topic)) ?? [];

/** The settings that could decide a failover on real machines, and do nothing here. */
export const unsimulatedSettings = weakMemoize(async ({ world }: Baseline): Promise<Translated[]> => {
  const { decisiveSettings } = await import('../../simulation/support/decisive');
  return [...Map.groupBy(decisiveSettings(world), ({ what }) => what)].map(([what, settings]) => {
    const machines = settings.map(({ machine }) => machine).join(', ');
    return {
      ko: `페일오버의 결과를 바꿀 수 있는 설정이 시뮬레이션되지 않아 판정하지 않았습니다: ${what} (${machines}).`,
      en: `The outcome is not judged, because ${what} (${machines}) could decide a failover and is not simulated.`,
    };
  });
});

export const blindSpotsOf = async (baseline: Baseline): Promise<Translated[]> => [
  ...gapsOf(baseline.world).map(({ text }) => text),
  ...unjudgedServices(baseline).map(({ reason }) => reason),
  ...(await unsimulatedSettings(baseline)),
  ...untriedTimes(baseline),
];

/** The first blind spot that a finished scenario depends on. */
export async function blindSpotIn(observer: Observer, { id, faults }: Scenario): Promise<Translated | undefined> {
  const { baseline } = observer;
  const gap = gapsOf(baseline.world).find(({ topic, resources = [] }) =>
    DEPENDENCES.get(topic)?.(resources[0] ?? '', observer, faults),
  );
  const needsClients = id !== REVIEW && faults[0]?.kind !== 'dependency';
  if (gap || !needsClients) return gap?.text;
  const [later] = faults[0]?.kind === 'rule-time' ? untriedTimes(baseline) : [];
  return unjudgedServices(baseline)[0]?.reason ?? (await unsimulatedSettings(baseline))[0] ?? later;
}

/**
 * A node that its watchdog resets may be back before the cluster has finished fencing it, and then blocks the recovery.
 * A real one that boots more slowly doesn't, so what follows says more about the simulated boot than about the cluster.
 */
export function earlyReturnIn({ baseline, entries }: Observer, { faults: [fault] }: Scenario): Translated | undefined {
  if (fault?.kind !== 'panic' && fault?.kind !== 'corosync') return undefined;
  const { machine } = fault;
  const boot = entries.find((entry) => entry.kind === 'power.booted' && entry.machine === machine);
  const fencing = entries.find(({ kind, facts }) => kind === 'pacemaker.fenced' && facts.ok);
  if (!entryOf(baseline.world.machines, machine)?.sbd || !boot || !fencing || fencing.id < boot.id) return undefined;
  return {
    ko: `${machine} 노드가 펜싱이 끝나기 전에 다시 부팅되어 복구를 막았습니다. 실제 머신이 그만큼 빨리 부팅되는지는 알 수 없어 판정하지 않았습니다. SBD_DELAY_START를 설정하면 막을 수 있습니다.`,
    en: `${machine} booted again before its fencing was over, which blocked the recovery. That is not judged, because a real machine may boot more slowly. SBD_DELAY_START prevents it.`,
  };
}
