/** Remarks on lasting conditions, which no timer will end. */
import type { PublicView } from '../../../../engine/view';
import { groupByPartition, type Partition } from '../../../shared/state/cluster';
import { recentFencings } from '../aftermath';
import { mastersOf } from './dangers';
import { costs } from './outcomes';
import type { Statement } from './statement';

const namesOf = ({ members }: Partition) => members.map(({ name }) => name);

/** Why a partition decides nothing, and then what the diagnosis has found. */
export function quorumConditions(view: PublicView): Statement[] {
  const { cause } = view.health;
  const elections = groupByPartition(view)
    .partitions.filter(({ belief }) => belief.pacemaker && belief.dc === null)
    .map((partition): Statement => ({ kind: 'election', tone: 'warn', subject: namesOf(partition) }));

  return [
    ...missingVotes(view),
    ...elections,
    ...(cause ? [{ kind: 'cause', tone: 'warn', subject: [], cause } as const] : []),
  ];
}

function missingVotes(view: PublicView): Statement[] {
  const { partitions } = groupByPartition(view);
  const ignores = (site: string) => view.sites.find((each) => each.site === site)?.ignoresQuorum;
  // A policy that is withheld allows neither claim.
  const waits = (site: string) => ignores(site) === false;

  const isStuck = ({ belief }: Partition) => !belief.quorate && !belief.waitsForAll && waits(belief.site);
  if (partitions.length > 1 && partitions.every(isStuck))
    return [{ kind: 'no-quorum-anywhere', tone: 'warn', subject: [], partitions: partitions.map(namesOf) }];

  return partitions
    .filter(({ belief }) => !belief.quorate)
    .map((partition): Statement => {
      const { site, waitsForAll, votes, quorum: needed } = partition.belief;
      const subject = namesOf(partition);
      if (ignores(site)) return { kind: 'ignores-quorum', tone: 'warn', subject };
      if (waitsForAll) return { kind: 'waits-for-all', tone: 'warn', subject };

      return { kind: 'lacks-votes', tone: 'warn', subject, votes, needed, isWaiting: waits(site) };
    });
}

export function lastingConditions(view: PublicView): Statement[] {
  const complaints = view.clients.flatMap(({ address, downSince, problem }): Statement[] =>
    downSince !== null && problem
      ? [{ kind: 'complaint', tone: 'plain', subject: [address], problem: problem.text }]
      : [],
  );
  const masters = [...new Set(mastersOf(view).flat())].map(
    (machine): Statement => ({ kind: 'master', tone: 'plain', subject: [machine] }),
  );
  const rings = view.mechanism.rings
    .filter(({ members, lostAt }) => members.length > 1 && !lostAt)
    .map(({ members }): Statement => ({ kind: 'ring', tone: 'plain', subject: members }));

  return [...obstacles(view), ...complaints, ...aftermath(view), ...costs(view), ...masters, ...rings];
}

/** Why resources have nowhere to run. */
function obstacles({ machines, resources, sites }: PublicView): Statement[] {
  const granted = sites.flatMap(({ tickets }) => tickets.flatMap(({ name, isGranted }) => (isGranted ? name : [])));
  const lacking = new Set(Object.values(resources).flatMap(({ lacksTicket }) => lacksTicket ?? []));
  const tickets = [...lacking]
    .filter((ticket) => !granted.includes(ticket))
    .map((ticket): Statement => ({ kind: 'no-ticket', tone: 'plain', subject: [ticket] }));

  const nodes = Object.values(machines).filter(({ cluster }) => cluster);
  const areAllInStandby = nodes.length > 0 && nodes.every(({ state }) => state === 'standby');
  return areAllInStandby ? [...tickets, { kind: 'all-standby', tone: 'plain', subject: [] }] : tickets;
}

/** What a failure has left behind. */
function aftermath(view: PublicView): Statement[] {
  const { health, roles } = view;
  const returned = recentFencings(view).map(
    ({ target, by }): Statement => ({ kind: 'returned', tone: 'plain', subject: [target], by }),
  );

  const hasFailure = (node: string) => health.issues.some((each) => each.kind === 'failure' && each.node === node);
  const damage = health.issues.flatMap(({ kind, subject = '', node }): Statement[] => {
    if (kind === 'barred' && node && hasFailure(node))
      return [{ kind, tone: 'plain', subject: [subject], machine: node }];
    return kind === 'not-replicating' ? [{ kind, tone: 'plain', subject: [subject] }] : [];
  });
  const cutOff = roles.copies
    .filter(({ role, isRunning, upstream }) => role === 'standby' && isRunning && !upstream)
    .map(({ machine }): Statement => ({ kind: 'not-streaming', tone: 'plain', subject: [machine] }));

  return [...returned.slice(0, 1), ...[...damage, ...cutOff].slice(0, 1)];
}
