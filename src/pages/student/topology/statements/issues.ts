/** The judge's issues as statements, in its order. */
import type { Issue } from '../../../../analysis/health/state';
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { MachineView } from '../../../../views/cluster-view';
import type { IssueWording, Statement } from './statement';
import { isServing } from './verdict';

/** What the cluster is struggling with. It says more than the outage that it causes. */
export const URGENT: readonly IssueWording[] = [
  'cluster-stopped',
  'fencing',
  'fencing-pending',
  'refencing',
  'unclean',
  'no-quorum',
  'silent',
  'dropped-out',
  'failed',
];

/** A node whose Corosync runs without Pacemaker is drawn alike, but stays offline. */
const isJoining = (machine?: MachineView): boolean =>
  machine?.state === 'joining' && machine.cluster?.pacemaker === true && !machine.cluster.isLeaving;

function wordingOf({ machines, account }: PublicView, { kind, node = '' }: Issue): IssueWording {
  const { fence, power } = entryOf(machines, node) ?? {};
  const fencing = account?.fencings.find(({ target }) => target === node)?.state;

  if (kind === 'fencing' && fencing === 'failed') return 'refencing';
  // A node that still runs may yet fence its rival first.
  if (kind === 'fencing' && power === 'running') return 'fencing-pending';
  if (kind === 'silent' && power === 'running') return 'dropped-out';
  if (kind !== 'offline') return kind;
  if (fence && fencing === 'done') return 'fenced';
  return isJoining(entryOf(machines, node)) ? 'joining' : kind;
}

/** Subjects share a statement if they have the issue on the same nodes. */
export function issueStatements(view: PublicView): Statement<'issue'>[] {
  const { issues, state, down } = view.health;

  // Of a resource that has failed, it is no news that it is barred or stopped.
  const failed = issues.flatMap(({ kind, subject }) => (kind === 'failed' ? subject : []));
  const news = issues.filter(
    ({ kind, subject }) => !['failure', 'barred', 'stopped'].includes(kind) || !failed.includes(subject),
  );

  const joining = Object.values(view.machines).flatMap((machine) => (isJoining(machine) ? machine.name : []));
  const statements = new Map<string, Statement<'issue'>>();
  for (const each of news) {
    const issue = wordingOf(view, each);
    const same = news.filter((other) => wordingOf(view, other) === issue);
    const nodesOf = ({ subject }: Issue) => same.flatMap((other) => (other.subject === subject && other.node) || []);

    // Until there is a DC, each node's own CIB has another idea of who is online.
    const nodes = issue === 'joining' ? joining : nodesOf(each);
    const alike = same.filter((other) => nodesOf(other).join() === nodes.join());
    const subject = [...new Set(alike.flatMap((other) => other.subject ?? []))];

    // A cluster without services fails nobody by being stopped.
    const urgency = state === 'down' && down.length === 0 ? 'plain' : 'bad';
    const tone = URGENT.includes(issue) ? urgency : 'warn';
    statements.set(`${issue} ${nodes}`, { kind: 'issue', tone, subject, issue, nodes, isServing: isServing(view) });
  }
  return [...statements.values()];
}
