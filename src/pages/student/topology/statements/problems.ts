/** Ranks what is wrong with a cluster as it stands. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import { awaitsFencing } from '../../../shared/state/health';
import { storesOf } from '../scene/stores';
import { issueStatements, URGENT } from './issues';
import { lackOf, outages } from './outages';
import type { IssueWording, Statement } from './statement';
import { volumeSteps } from './storage-steps';
import { formed, isFencingBesideThePoint } from './verdict';

type Issue = Statement<'issue'>;

/** Failures of what still runs. The judge ranks them below a node's absence, which the picture already shows. */
const LIVE_FAILURES: readonly IssueWording[] = ['hung', 'unhealthy', 'read-only', 'address-conflict', 'error-page'];

const ABSENCES: readonly IssueWording[] = ['offline', 'joining', 'fenced'];

/** States that matter less than unprotected data. */
const MILD: readonly IssueWording[] = [...ABSENCES, 'maintenance', 'standby', 'failure', 'banned', 'fencing-off'];

/** What only a later fault would bring out. */
export const LATENT: readonly IssueWording[] = [
  'fencing-off',
  'unfenceable',
  'fence-gap',
  'fence-path',
  'no-takeover',
  'withheld',
];

/** A fence device serves no client, so its failure doesn't explain an outage. */
const isOfFenceDevices = ({ resources }: PublicView, { issue, subject }: Issue) =>
  issue === 'failed' && subject.every((id) => entryOf(resources, id)?.isFenceDevice);

/** While a node is away, what is failing on the others. */
function survivorFailures(issues: readonly Issue[]): Issue[] {
  if (!issues[0] || !ABSENCES.includes(issues[0].issue)) return [];

  const away = issues.flatMap(({ issue, nodes }) => (ABSENCES.includes(issue) ? nodes : []));
  return issues.filter(
    ({ issue, nodes }) => LIVE_FAILURES.includes(issue) && !nodes.some((node) => away.includes(node)),
  );
}

/** Without fencing, the next fault can corrupt data that several nodes reach. */
function unprotectedData(view: PublicView, issues: readonly Issue[]): Issue[] {
  const unfenced = issues.filter(({ issue }) => issue === 'fencing-off');
  if (unfenced.length === 0 || !issues[0] || !MILD.includes(issues[0].issue)) return [];

  return storesOf(view).some(({ writers }) => writers.length > 0) ? unfenced : [];
}

/** Those that outrank the news of a recovery, and the rest. */
export function problems(view: PublicView): [pressing: Statement[], minor: Statement[]] {
  const { roles, serviceCheck, health } = view;
  const issues = issueStatements(view);
  const down = outages(view);
  const urgent = issues.filter((each) => URGENT.includes(each.issue));
  const [ahead, behind] =
    down.length > 0 ? [urgent.filter((each) => !isOfFenceDevices(view, each)), urgent] : [urgent, []];

  // The judge's verdict rests on a connection, which such a database still accepts.
  const stalled = roles.stalled.map(({ machine }): Statement => ({ kind: 'stalled', tone: 'bad', subject: [machine] }));
  const lacks = serviceCheck.lacks.map(lackOf);
  const isCalm = health.state === 'degraded' && urgent.length === 0;

  const pressing = new Set<Statement>([
    ...(awaitsFencing(view) ? [{ kind: 'two-quorums', tone: 'bad', subject: [] } as const] : []),
    ...(down.length === 0 ? stalled : []),
    ...ahead,
    ...down,
    ...behind.map((each) => (ahead.includes(each) ? each : ({ ...each, tone: 'warn' } as const))),
    ...stalled,
    ...lacks.filter(({ tone }) => tone === 'bad'),
    ...(isCalm ? [...survivorFailures(issues), ...unprotectedData(view, issues)] : []),
  ]);

  const others = issues.filter((each) => !URGENT.includes(each.issue));
  const minor = [
    ...others.filter(({ issue }) => !LATENT.includes(issue)),
    ...formed(view),
    ...(lacks[0]?.kind === 'unconfigured' ? volumeSteps(view) : []),
    // Before there is a cluster, it is no news that it serves nothing.
    ...lacks.filter(({ tone }) => tone !== 'plain' || health.state !== 'no-cluster'),
    ...others.filter(({ issue }) => LATENT.includes(issue)),
  ];
  const isTold = (each: Statement) => each.kind !== 'issue' || !isFencingBesideThePoint(view);
  return [[...pressing], minor.filter((each) => !pressing.has(each) && isTold(each))];
}
