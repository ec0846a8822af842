/** Statements about danger and harm to data. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { Account } from '../../../../views/account/account-view';
import { awaitsFencing } from '../../../shared/state/health';
import { isLossRecent, recentAccount } from '../../timeline/account-text';
import { earlierHarmful, lastingHarm } from '../aftermath';
import { phaseOf } from '../mechanism/shot-phase';
import { missingOrders } from './orders';
import { missedOrders, splitOrders } from './shop';
import type { Statement } from './statement';

export const dangers = (view: PublicView): Statement[] => [
  ...splitOrders(view),
  ...(awaitsFencing(view) ? [] : violations(view)),
  ...(isLossUrgent(view) ? lostOrders(view, 'danger') : []),
  ...(view.orders?.shop ? missedOrders(view) : missingOrders(view)),
  ...lostFiles(view),
  ...harmOf(view, recentAccount(view)),
  ...misfires(view),
  ...whyDangerLasts(view),
  ...mastersOf(view).flatMap((subject): Statement[] =>
    subject.length > 1 ? [{ kind: 'masters', tone: 'bad', subject }] : [],
  ),
];

export function earlierHarm(view: PublicView): Statement[] {
  return harmOf(view, recentAccount(view)).length > 0 ? [] : harmOf(view, earlierHarmful(view));
}

/** An earlier loss yields to any news, but not to a clean bill of health. */
export const earlierLoss = (view: PublicView): Statement[] => (isLossUrgent(view) ? [] : lostOrders(view, 'plain'));

/** The VRRP masters of each address. */
export function mastersOf({ roles }: PublicView): string[][] {
  const masters = roles.routers.filter(({ state }) => state === 'MASTER');
  return [...Map.groupBy(masters, ({ address }) => address).values()].map((same) => same.map(({ machine }) => machine));
}

const isUnsafe = ({ health }: PublicView) => health.state === 'unsafe';

/** A shop that has lost an order survives no disaster until it has it again. */
const isLossUrgent = (view: PublicView) => isLossRecent(view) || isUnsafe(view) || view.orders?.shop !== undefined;

function violations({ health, clients }: PublicView): Statement[] {
  const [worst] = health.violations;
  if (worst) {
    const { kind: violation, machines } = worst;
    const isAlike = (each: typeof worst) => each.kind === violation && each.machines.join() === machines.join();
    const subject = health.violations.filter(isAlike).map(({ what }) => what);
    const isSplitBrain = health.state === 'split-brain';
    return [{ kind: 'violation', tone: 'danger', subject, violation, machines, isSplitBrain }];
  }

  // No watcher follows keepalived's addresses.
  const shared = health.state === 'no-cluster' && clients.find(({ holders }) => holders.length > 1);
  if (!shared) return [];

  const facts = { violation: 'active-twice', machines: shared.holders, isSplitBrain: true } as const;
  return [{ kind: 'violation', tone: 'danger', subject: [shared.address], ...facts }];
}

const lostOrders = ({ orders }: PublicView, tone: 'danger' | 'plain'): Statement[] =>
  orders?.costs.lost ? [{ kind: 'orders-lost', tone, subject: [], count: orders.costs.lost }] : [];

function lostFiles(view: PublicView): Statement[] {
  const subject = view.services.flatMap(({ id, loss }) => (loss ? id : []));
  return isUnsafe(view) && subject.length > 0 ? [{ kind: 'files-lost', tone: 'danger', subject }] : [];
}

/** Harm that is over has still been done. */
function harmOf(view: PublicView, account: Account | null): Statement[] {
  const worst = account?.outages && lastingHarm(view, account);
  return account && worst ? [{ kind: 'harm', tone: 'bad', subject: [worst.subject], harm: worst.kind, account }] : [];
}

const misfires = (view: PublicView): Statement[] =>
  view.mechanism.shots.flatMap((shot): Statement[] => {
    const phase = phaseOf(view, shot);
    if (phase !== 'astray' && phase !== 'missed') return [];

    const keptRunning = entryOf(view.machines, shot.target)?.fence?.hasMissed;
    return [{ kind: 'misfire', tone: 'bad', subject: [shot.target], shot, phase, keptRunning }];
  });

function whyDangerLasts({ account, health }: PublicView): Statement[] {
  const remark = { kind: 'danger-lasts', tone: 'bad', subject: [] } as const;
  const kinds = health.violations.map(({ kind }) => kind);
  if (!kinds.includes('mounted-twice') && !kinds.includes('active-twice'))
    return kinds.includes('diverged') ? [{ ...remark, reason: 'diverged' }] : [];

  const isUnfenced =
    account?.phases.some(({ name }) => name === 'takeover') && account.fencings.every(({ state }) => state !== 'done');
  return [{ ...remark, reason: isUnfenced ? 'unfencedStart' : 'twoCopies' }];
}
