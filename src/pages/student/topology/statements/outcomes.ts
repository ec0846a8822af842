/** Statements about how a fault ended. */
import type { Issue } from '../../../../analysis/health/state';
import type { PublicView } from '../../../../engine/view';
import { type Account, downtimeAt, type Failover } from '../../../../views/account/account-view';
import { groupByPartition, partitionCount } from '../../../shared/state/cluster';
import { recentAccount } from '../../timeline/account-text';
import { plainId } from '../chips';
import { recalledOutageMs } from '../client-text';
import type { Statement } from './statement';

/** What any cluster has while one of its nodes is away. */
const SIGNS_OF_ABSENCE: readonly Issue['kind'][] = ['offline', 'partitioned', 'not-replicating', 'link-down'];

/** The account of a recent fault that the cluster has overcome. */
function overcome(view: PublicView): Account | undefined {
  const account = recentAccount(view);
  if (!account || account.to === null || account.outcome === 'harmed') return undefined;

  return view.health.down.length === 0 ? account : undefined;
}

/** Whether something is wrong that the loss of a node doesn't account for. */
function hasOtherIssues({ health: { issues }, serviceCheck }: PublicView, { departed }: Account): boolean {
  const away = departed.filter((name) => issues.some(({ kind, node }) => kind === 'offline' && node === name));
  const isExpected = ({ kind, node }: Issue) =>
    node ? away.includes(node) : away.length > 0 && SIGNS_OF_ABSENCE.includes(kind);

  const isFailing = serviceCheck.lacks.some((lack) => 'isConfigured' in lack && lack.isConfigured);
  return isFailing || issues.some((issue) => issue.kind !== 'fencing-off' && !isExpected(issue));
}

/** Whether the node that a service left was fenced before the service came back. */
function followsFencing({ from }: Failover, { fencings, outages }: Account): boolean {
  const back = outages?.at(-1)?.to ?? Number.POSITIVE_INFINITY;
  return fencings.some(({ state, target, time }) => state === 'done' && target === from && time <= back);
}

const machinesAt = (failovers: readonly Failover[], end: 'from' | 'to') => [
  ...new Set(failovers.map((failover) => failover[end])),
];

/** How long clients waited in a fault that is over, and who serves them now. */
export function outcomes(view: PublicView): Statement[] {
  const { health, resources, serviceCheck, clock } = view;
  const account = overcome(view);
  if (!account?.outages?.length || health.up.length === 0 || hasOtherIssues(view, account)) return [];

  const tone = health.state === 'healthy' && serviceCheck.isAnswered && !view.orders?.costs.lost ? 'good' : 'plain';
  const waitedMs = downtimeAt(account, clock.now)?.ms ?? 0;
  const outages = account.outages.length;
  const standing = account.failovers.filter(({ service, to }) =>
    Object.values(resources).some(({ id, places }) => plainId(id) === service && places[0]?.machine === to),
  );
  if (outages > 1 || standing.length === 0) return [{ kind: 'came-back', tone, subject: [], waitedMs, outages }];

  const forced = standing.filter((failover) => followsFencing(failover, account));
  const subject = machinesAt(forced.length > 0 ? forced : standing, 'to');
  return [{ kind: 'took-over', tone, subject, fenced: machinesAt(forced, 'from'), waitedMs }];
}

/** Between a new membership and the fencing that follows, no phase is running and yet nothing is over. */
function isUndecided(view: PublicView): boolean {
  const { partitions } = groupByPartition(view);
  return (
    partitionCount(partitions) > 0 ||
    partitions.some(({ belief }) => belief.pacemaker && belief.dc === null) ||
    view.health.issues.some(({ kind }) => kind === 'unclean') ||
    view.mechanism.steps.length > 0
  );
}

/** What the fault has cost the clients, unless a client's caption says so. */
export function costs(view: PublicView): Statement[] {
  const account = overcome(view);
  if (!account?.outages || account.phases.length === 0) return [];

  const outages = account.outages.length;
  const waitedMs = downtimeAt(account, view.clock.now)?.ms ?? 0;
  if (outages === 0 && isUndecided(view)) return [];
  if (outages === 1 && waitedMs === recalledOutageMs(view)) return [];

  return [{ kind: 'cost', tone: 'plain', subject: [], waitedMs, outages }];
}
