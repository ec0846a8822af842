/** The parts of a fault's account that still show in the room. */
import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import {
  type Account,
  type Failover,
  type FencingResult,
  type Harm,
  leavesHarm,
} from '../../../views/account/account-view';
import { isRecent } from '../timeline/account-text';
import { plainId } from './chips';
import { isNetworkHidden } from './links';

/** A node reboots in seconds, which is too short to read who fenced it. */
const FENCING_TOLD_MS = 60_000;

const IP_ADDRESS = /^[\d.]+$|:.*:/;

/** The failovers whose service is still where it went, while its old machine can't take it back. */
export function standingFailovers({ account, machines, resources }: PublicView): Failover[] {
  const isInPlace = ({ service, to }: Failover) =>
    Object.values(resources).some(({ id, places }) => plainId(id) === service && places[0]?.machine === to);
  const isAway = (name: string) => {
    const machine = entryOf(machines, name);
    return machine?.cluster ? !machine.cluster.quorate : machine?.state !== 'member';
  };

  return account?.failovers.filter((failover) => isAway(failover.from) && isInPlace(failover)) ?? [];
}

/** The fencings whose targets have only just come back. Where causes are hidden, it is unknown whether they worked. */
export function recentFencings(view: PublicView): FencingResult[] {
  const { account, clock, machines } = view;
  if (!account || isNetworkHidden(view)) return [];

  return account.fencings.filter(({ target, state, time }) => {
    const machine = entryOf(machines, target);
    const isBack = machine && !machine.fence && (machine.cluster || machine.state === 'member');
    const hasWorked = state === 'done' && !account.misses.some((miss) => miss.target === target);
    return isBack && hasWorked && clock.now - time < FENCING_TOLD_MS;
  });
}

/** The worst harm that may still be in the data. An address stores nothing, so holding it twice leaves none. */
export function lastingHarm({ resources }: PublicView, account: Account): Harm | undefined {
  const isOfAddress = ({ kind, subject }: Harm) =>
    kind === 'active-twice' &&
    (IP_ADDRESS.test(subject) ||
      Object.values(resources).some(({ id, address }) => plainId(id) === subject && address));

  return leavesHarm(account) ? account.harms.find((harm) => !isOfAddress(harm)) : undefined;
}

/** A later fault doesn't undo the harm of a recent one. The accounts are those of the present, not of a replay. */
export function earlierHarmful(view: PublicView): Account | null {
  const { accounts, clock, past, playback } = view;
  if (past || playback) return null;
  return accounts.present.findLast((account) => isRecent(account, clock.now) && lastingHarm(view, account)) ?? null;
}
