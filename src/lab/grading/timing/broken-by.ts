/**
 * The check `brokenBy`. It plays the student's faults again in a copy of the lab's start, so nothing that was typed can
 * have a part in the harm.
 */

import { type Baseline, checkBaselineOf, forkOf } from '../../../analysis/stress/baseline';
import { type Fault, faultProblem } from '../../../faults/fault';
import { memoize, weakMemoize } from '../../../kernel/memoize';
import { unexcused } from '../../../search/excuses';
import { type Harm, isOutage } from '../../../search/harm';
import { actionTitle } from '../../../search/messages';
import { type Outcome, Run } from '../../../search/run';
import type { Step } from '../../../search/schedule';
import { inBoth, type Translated } from '../../../text/translated';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import type { Behaviour } from '../../format/model';
import { originOf, startOf } from '../../worlds/start-of';
import type { Failure } from '../failure';
import { isAmong, kindsText } from './kinds';
import { type Injection, isRepair, stepsOf, withBriefOutages } from './student-schedule';

type Challenge = NonNullable<Behaviour['brokenBy']>;

/** Faults that have done the harm, and the cluster in which they did. */
export interface Win {
  readonly baseline: Baseline;
  readonly steps: readonly Step[];
  readonly harm: Harm;
  /** When the student can see it in their own cluster. */
  readonly shownAt: Millis;
}

const FAULTS_MAX = 2;
/** The student sees an outage for this long before it counts. The copy has waited much longer. */
const OUTAGE_SHOWN_MS = 30_000;
/** The copy idles as the student's cluster did, which keeps the phase of the monitors. Whole hours are skipped. */
const HOUR_MS = 3_600_000;
const ATTEMPTS_KEPT = 16;

const NO_FAULT = { ko: '아직 장애를 주입하지 않았습니다.', en: 'You have not injected a fault yet.' };
const TOO_MANY = {
  ko: '장애는 두 개까지 쓸 수 있습니다. 실행을 취소하거나 처음부터 다시 시작하십시오.',
  en: 'You have only two faults. Undo them or start over, and try again.',
};
const NO_FENCING = {
  ko: '펜싱이 계속 실패하면 어떤 클러스터도 복구하지 못합니다. 펜스 장치를 복구한 뒤에도 피해가 남아야 합니다.',
  en: 'No cluster recovers while fencing fails. The harm must remain after the fence device works again.',
};
const ENDINGS = {
  survived: { ko: '클러스터가 견뎌 냅니다.', en: 'The cluster survives that.' },
  otherHarm: {
    ko: '피해는 생기지만 목표가 요구하는 피해가 아닙니다.',
    en: 'That does harm, but not the harm that the goal asks for.',
  },
  excused: {
    ko: '설계상 견딜 수 없는 손실이므로 인정되지 않습니다.',
    en: "That is a greater loss than the design is meant to bear, so it doesn't count.",
  },
  impossible: {
    ko: '마지막 장애는 재생에서 그 시점에 일으킬 수 없습니다. 대상이 실행 중이 아닙니다.',
    en: "In the replay, the last of these can't happen at its moment, because its target isn't running.",
  },
  unfinished: {
    ko: '재생이 끝나지 않아 결과를 알 수 없습니다.',
    en: 'The replay did not end, so its outcome is unknown.',
  },
};

/** Goals are graded after every change, but the faults rarely differ. */
const judgeOf = weakMemoize((challenge: Challenge) =>
  memoize((key: string) => {
    const { injections, ...student } = JSON.parse(key);
    return startOf(challenge.lab(), student).then((start) => judge(challenge, injections, start));
  }, ATTEMPTS_KEPT),
);

export async function unbroken(challenge: Challenge, world: World): Promise<Failure | null> {
  const found = await winIn(challenge, world);
  if (!('harm' in found)) return { reason: found, isLasting: true };
  return world.now < found.shownAt ? { reason: waitText(found, world.now) } : null;
}

function waitText({ harm, shownAt }: Win, now: Millis): Translated {
  const left = Math.ceil((shownAt - now) / 1000);
  return isOutage(harm)
    ? {
        ko: `서비스가 끝내 복구되지 않는지 시뮬레이션 시간으로 ${left}초 더 지켜봅니다.`,
        en: `The service must stay down for another ${left} s of simulated time.`,
      }
    : {
        ko: `주입한 장애의 피해가 드러나는지 시뮬레이션 시간으로 ${left}초 더 지켜봅니다.`,
        en: `Your faults get another ${left} s of simulated time to do their harm.`,
      };
}

/** How the first `count` of the student's injections win, or why they don't. */
export async function winIn(challenge: Challenge, world: World, count?: number): Promise<Win | Translated> {
  // An imported world can hold anything here.
  const all = (world.lab?.injected ?? []).slice(0, count).filter(({ fault }) => faultProblem(fault) === null);
  const first = all.findIndex(({ fault }) => !isRepair(fault as Fault));
  if (first < 0) return NO_FAULT;
  return judgeOf(challenge)(JSON.stringify({ injections: all.slice(first), ...originOf(world) }));
}

async function judge(challenge: Challenge, injections: Injection[], start: World): Promise<Win | Translated> {
  const { faults: kinds, fenceOutage } = challenge;
  const settled = await checkBaselineOf(start);
  const injected = stepsOf(injections, settled);
  const given = injected && fenceOutage !== undefined ? withBriefOutages(injected, fenceOutage * 1000) : injected;
  if (!given?.every(({ action }) => isAmong(action, kinds))) {
    const { ko, en } = kindsText(kinds);
    return {
      ko: `이 과제에서는 노드에 다음 장애만 일으킬 수 있습니다: ${ko}. 다른 장애는 실행 취소하십시오.`,
      en: `This challenge allows only these node faults: ${en}. Undo the others.`,
    };
  }
  const faults = given.flatMap(({ action }) => (action.kind === 'repair' ? [] : action));
  if (faults.length > FAULTS_MAX) return TOO_MANY;
  const repairs = given.flatMap(({ action }) => (action.kind === 'repair' ? action : []));
  const outages = faults.filter(({ kind }) => kind === 'fence-outage');
  if (!outages.every((outage) => repairs.some(({ of }) => of === outage))) return NO_FENCING;

  const origin = (injections[0] as Injection).at;
  const idle = forkOf(start);
  await idle.wait(Math.max(origin - start.now, 0) % HOUR_MS);
  const baseline = { ...settled, world: idle.world };
  const run = new Run(baseline);
  const { steps, outcome } = await replay(run, given);
  if (!outcome) return replayText(steps.slice(0, run.stepsDone + 1), 'impossible');
  if (outcome.isUnfinished) return replayText(steps, 'unfinished');
  // The search knows an outage of fencing only as a second fault.
  const [first, second = repairs[0]] = [...faults.filter((each) => !outages.includes(each)), ...outages];
  const harms = first ? await unexcused(settled, { first, second }, outcome) : [];
  if (harms.length === 0)
    return replayText(steps, outcome.harms.some(({ kind }) => kind === 'stays-down') ? 'excused' : 'survived');

  const harm = harms.find(({ kind }) => kind === (challenge.harm ?? kind));
  if (!harm) return replayText(steps, 'otherHarm');
  const shownAfter = harms.every(isOutage) ? (steps.at(-1) as Step).atMs + OUTAGE_SHOWN_MS : run.elapsedMs;
  return { baseline, steps, harm, shownAt: origin + shownAfter };
}

/** Leaves out a repair that finds nothing to repair, such as the thaw of a node that fencing has restarted. */
async function replay(run: Run, steps: readonly Step[]): Promise<{ steps: readonly Step[]; outcome: Outcome | null }> {
  const outcome = await run.play({ steps });
  const isNeedless = !outcome && steps[run.stepsDone]?.action.kind === 'repair';
  return isNeedless ? replay(run, steps.toSpliced(run.stepsDone, 1)) : { steps, outcome };
}

export function stepsText(steps: readonly Step[]): Translated {
  const unit = { ko: '초', en: ' s' };
  return inBoth((language) =>
    steps
      .map(({ atMs, action }) => `${actionTitle(action)[language]} (${(atMs / 1000).toFixed(1)}${unit[language]})`)
      .join(', '),
  );
}

function replayText(steps: readonly Step[], ending: keyof typeof ENDINGS): Translated {
  const { ko, en } = stepsText(steps);
  return {
    ko: `원래 설계에서 다음 장애를 재생했습니다: ${ko}. ${ENDINGS[ending].ko}`,
    en: `Your faults were replayed on the original design: ${en}. ${ENDINGS[ending].en}`,
  };
}
