/**
 * The one ranking of what the page says about a cluster. The overview words the first headline of the list, and
 * *Details*, the narration and the danger banner select from it, so they can't disagree.
 */
import type { PublicView } from '../../../../engine/view';
import { weakMemoize } from '../../../../kernel/memoize';
import { lastingConditions, quorumConditions } from './conditions';
import { dangers, earlierHarm, earlierLoss } from './dangers';
import { failedFencings, finishedFencings, pendingFencings } from './fencings';
import { hasLeftFilesBehind, localExports } from './local-exports';
import { refusedOrders } from './orders';
import { outcomes } from './outcomes';
import { problems } from './problems';
import { closedShop } from './shop';
import type { Statement } from './statement';
import { lockWaits, stoppedWrites, storageProblems, storageProgress } from './storage';
import { verdict } from './verdict';
import { holds, membershipWaits, recoverySteps, timers } from './waits';

const isBad = ({ tone }: Statement) => tone === 'bad';

/** The storage's own statement about a lost path says more, but any other problem comes first. */
const isOfPath = (statement: Statement) => statement.kind === 'issue' && statement.issue === 'path-down';

/** It says more than the orders that fail because of it. */
const isReadOnly = (statement: Statement) => statement.kind === 'issue' && statement.issue === 'read-only';

/** Danger to data comes first, then what the cluster is waiting for, then how a fault ended, and last its health. */
export const statementsOf = weakMemoize((view: PublicView): readonly Statement[] => {
  const { health, account } = view;
  const [pressing, minor] = problems(view);

  // That fencing has failed says more than each new attempt, and recovery waits for it.
  const hasFencingFailed = account?.phases.some(({ name, to }) => name === 'unfenced' && to === null);
  const awaitsFencing = health.issues.some(({ kind }) => kind === 'unclean' || kind === 'fencing');
  const fencings = pendingFencings(view);
  const recovery = recoverySteps(view);
  const isLeftBehind = hasLeftFilesBehind(view);

  const events: Statement[] = [
    ...(health.state === 'withheld' ? [{ kind: 'withheld', tone: 'plain', subject: [] } as const] : []),
    ...dangers(view),
    ...membershipWaits(view),
    ...(hasFencingFailed ? [] : [...lockWaits(view), ...fencings]),
    ...(awaitsFencing ? [] : recovery),
    ...holds(view),
    ...pressing.filter(isBad),
    ...earlierHarm(view),
    ...stoppedWrites(view),
    ...(pressing.every(isOfPath) ? storageProblems(view) : []),
    ...closedShop(view),
    ...pressing.filter((each) => !isBad(each)),
    ...minor.filter(isReadOnly),
    ...refusedOrders(view),
    ...(isLeftBehind ? localExports(view) : []),
    ...outcomes(view),
    ...minor.filter((each) => !isReadOnly(each)),
    ...(hasFencingFailed ? fencings : []),
    ...failedFencings(view),
    ...(awaitsFencing ? recovery : []),
    ...(isLeftBehind ? [] : localExports(view)),
    ...earlierLoss(view),
  ];

  const isTroubled = events.some(({ kind, tone }) => kind !== 'fencing-failed' && tone !== 'plain' && tone !== 'good');
  return [
    ...events,
    ...(isTroubled ? [] : [...storageProgress(view, verdict(view)), verdict(view)]),
    ...timers(view),
    ...quorumConditions(view),
    ...finishedFencings(view),
    ...lastingConditions(view),
  ];
});
