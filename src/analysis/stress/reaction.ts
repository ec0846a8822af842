/**
 * Tells whether a cluster has finished reacting to a fault. It has not while it is in a long wait, unless that wait is
 * a retry. Promises, the stress test and the search pass nothing until then.
 */
import type { Translated } from '../../text/translated';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Ruleset } from '../ruleset';
import { type Wait, type WaitKind, waitsIn } from './waits';

/** A shorter wait ends within the quiet time that precedes a verdict. */
const LONG_MS = 20_000;
/** The effects of a wait that has run out get this long to show. */
const EFFECT_MS = 60_000;
/** A lasting fault makes some waits repeat for ever. After this many rounds, their outcome has been seen. */
const RETRY_ROUNDS = 3;
/** A longer wait can't be a repetition of rounds that were watched. */
const RETRY_MS_MAX = 300_000;

interface SeenWait extends Wait {
  readonly since: Millis;
  /** A timer's whole length, or else the time that has passed so far. */
  readonly lengthMs: Millis;
}

/** The waits since a fault. */
export interface Reaction {
  readonly open: readonly SeenWait[];
  /** The long waits that are over, except for retries. `expiredAt` is null if a timer was cancelled. */
  readonly ended: readonly (SeenWait & { readonly expiredAt: Millis | null })[];
}

export const NO_REACTION: Reaction = { open: [], ended: [] };

const hasExpired = ({ due }: Wait, now: Millis) => due !== null && due <= now;

function isDelay({ subject, lengthMs }: SeenWait, { ended }: Reaction): boolean {
  if (lengthMs <= LONG_MS) return false;
  return lengthMs > RETRY_MS_MAX || ended.filter((each) => each.subject === subject).length < RETRY_ROUNDS;
}

/** To be called every few seconds. Older rulesets follow no waits, which keeps their grades. */
export function nextReaction(before: Reaction, world: World, ruleset: Ruleset): Reaction {
  if (!ruleset.followsWaits) return before;
  const { now } = world;
  const open = waitsIn(world).map((wait) => {
    const known = before.open.find((each) => each.id === wait.id && !hasExpired(each, now));
    const { since = now, lengthMs = 0 } = known ?? {};
    return { ...wait, since, lengthMs: wait.due === null ? now - since : Math.max(lengthMs, wait.due - now) };
  });
  const ended = before.open
    .filter((wait) => isDelay(wait, before) && (hasExpired(wait, now) || !open.some(({ id }) => id === wait.id)))
    .map((wait) => ({ ...wait, expiredAt: wait.due === null || hasExpired(wait, now) ? now : null }));
  return { open, ended: [...before.ended, ...ended] };
}

/** The long wait that holds the cluster up, if any. */
export const delayOf = (reaction: Reaction): Wait | undefined => reaction.open.find((wait) => isDelay(wait, reaction));

/** A long wait that has run out so recently that its effects may still be to come. */
export const justExpired = ({ ended }: Reaction, now: Millis): Wait | undefined =>
  ended.find(({ expiredAt }) => expiredAt !== null && now < expiredAt + EFFECT_MS);

const AWAITED: Record<WaitKind, Translated> = {
  membership: { ko: '멤버십 변경', en: 'a membership change' },
  quorum: { ko: '쿼럼 결정', en: 'a decision on quorum' },
  fencing: { ko: '펜싱', en: 'a fencing action' },
  controller: { ko: 'Pacemaker의 다음 결정', en: "Pacemaker's next decision" },
  operation: { ko: '리소스 작업', en: 'a resource operation' },
  startup: { ko: '클러스터 서비스 시작', en: 'the start of a cluster service' },
  drbd: { ko: 'DRBD 연결 타임아웃', en: "DRBD's connection timeout" },
  vrrp: { ko: 'VRRP 마스터 선출', en: 'the election of a VRRP master' },
};

/** Why there is no verdict. */
export const pendingText = ({ kind, machine }: Wait): Translated => ({
  ko: `시험이 끝날 때에도 ${machine} 노드가 대기 중이어서(${AWAITED[kind].ko}) 결과를 판정하지 못했습니다. 타임아웃이나 지연 시간이 너무 길지 않은지 확인하십시오.`,
  en: `The outcome could not be judged, because ${AWAITED[kind].en} on ${machine} was still pending when the test ended. Look for a very long timeout or delay.`,
});

/** What a finding depends on if the cluster might yet have recovered. */
export const pendingCaveat = ({ kind, machine }: Wait): Translated => ({
  ko: `시험의 제한 시간. 끝날 때에도 ${machine} 노드가 대기 중이었습니다(${AWAITED[kind].ko}).`,
  en: `the test's time limit, since ${AWAITED[kind].en} on ${machine} was still pending`,
});
