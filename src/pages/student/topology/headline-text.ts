import type { Health, Issue } from '../../../analysis/health/state';
import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import { scoreOf } from '../../../lab/grading/score';
import type { Language } from '../../../text/translated';
import { leavesHarm } from '../../../views/account/account-view';
import { siteName } from '../../shared/state/cluster';
import { awaitsFencing } from '../../shared/state/health';
import { summarizeResources } from '../../shared/state/resource-summary';
import { accountMessages } from '../timeline/account-messages';
import { harmText, isLossRecent, recentAccount } from '../timeline/account-text';
import { standingFailovers } from './aftermath';
import { type HealthMessages, healthMessages } from './health-messages';
import { topologyMessages } from './messages';

export interface HeadlineText {
  /** `danger` is a safety violation, `bad` a failure that the cluster has not overcome. */
  readonly tone: 'danger' | 'bad' | 'warn' | 'good' | 'plain';
  readonly title: string;
  readonly detail: string;
}

/** What the cluster is struggling with. It says more than the outage that it causes. */
const URGENT: readonly Issue['kind'][] = ['cluster-stopped', 'fencing', 'unclean', 'no-quorum', 'silent', 'failed'];

const FAILURES: readonly Issue['kind'][] = ['failed', 'failure', 'barred'];

const line = (...parts: readonly (string | undefined)[]) => parts.filter(Boolean).join(' · ');

/** Puts the engine's verdict on the cluster's health into words. */
export function headlineOf(view: PublicView, language: Language): HeadlineText {
  const t = healthMessages[language];
  const { state, violations, up, down, issues } = view.health;
  const [firstOutage = '', ...otherOutages] = outageTexts(view, t);
  const outage = line(firstOutage, ...otherOutages);
  const [first = '', ...others] = issueTexts(view, t);
  const kind = issues[0]?.kind;
  const isUrgent = kind !== undefined && URGENT.includes(kind);
  const note = kind && t.notes[kind];
  const counts = countsOf(view, language);
  if (state === 'withheld') return { tone: 'plain', title: t.noVerdict, detail: counts };
  if (awaitsFencing(view)) return { tone: 'bad', title: t.twoQuorums, detail: line(outage, t.fencingDecides) };
  const isWorking = ['healthy', 'checking', 'unknown', 'degraded'].includes(state);
  // The judge misses a loss that happened on a copy that wasn't serving.
  if (isLossRecent(view) && isWorking) return { tone: 'danger', title: t.dataLost, detail: line(first, counts) };
  // The verdict rests on a connection, which such a database still accepts.
  const [stalled] = view.roles.stalled;
  if (stalled && isWorking) return { tone: 'bad', title: t.stalled(stalled.machine), detail: line(first, counts) };
  // Harm that is over has still been done.
  const account = recentAccount(view);
  if (isWorking && up.length > 0 && account?.outages && leavesHarm(account) && !isUrgent)
    return {
      tone: 'bad',
      title: (isServing(view) ? t.servingBut : t.alone)(accountMessages[language].checkData),
      detail: harmText(account, language),
    };
  // A recording moves on before any check could finish.
  if (state === 'checking' && (view.playback || view.past) && !isUnverified(view))
    return { tone: 'plain', title: t.running, detail: counts };
  switch (state) {
    case 'no-cluster':
      return withoutCluster(view, language);
    case 'split-brain':
    case 'unsafe': {
      const title = state === 'split-brain' ? t.splitBrain : violations.length > 0 ? t.danger : t.dataLost;
      const loss = view.services.find((service) => service.loss)?.loss?.[language];
      return { tone: 'danger', title, detail: line(outage, violationText(view.health, t) ?? loss) };
    }
    case 'down': {
      const services = view.services.filter(({ id }) => down.includes(id));
      // A fence device serves no client, so its failure doesn't explain an outage.
      const isAside =
        outage &&
        kind === 'failed' &&
        issues.every((issue) => issue.kind !== kind || entryOf(view.resources, issue.subject ?? '')?.isFenceDevice);
      if (isUrgent && !isAside)
        return { tone: outage ? 'bad' : 'plain', title: t.alone(first), detail: outage || counts };
      // A service that is still being built has had no outage.
      const tone = services.some(({ downSince }) => downSince !== null) ? 'bad' : 'warn';
      const reason = kind === 'disabled' || kind === 'maintenance-mode' ? first : '';
      return {
        tone,
        title: firstOutage,
        detail: line(...otherOutages, reason, services[0]?.problem?.[language] || counts),
      };
    }
    case 'degraded': {
      const [failover] = standingFailovers(view);
      const move = failover && t.failedOver(failover.service, failover.to);
      if (isServing(view) && isUnfencedByDesign(view))
        return { tone: 'good', title: t.serving, detail: line(move, counts, t.noFencingHere) };
      const title = isServing(view) ? t.servingBut(first) : t.alone(first);
      // What a broken device means for fencing matters more than the device's other issues.
      const fencing = fencingText(view, t);
      const rest = new Set([fencing === first ? '' : fencing, ...others]);
      return { tone: isUrgent ? 'bad' : 'warn', title, detail: note ?? line(move, line(...rest) || counts) };
    }
    default:
      if (state === 'healthy' && view.orders?.costs.lost) return { tone: 'plain', title: t.dataLost, detail: counts };
      if (isUnverified(view)) return { tone: 'warn', title: t.unverified, detail: counts };

      return { tone: state === 'healthy' ? 'good' : 'plain', title: t[state], detail: counts };
  }
}

/** An agent's word that its service runs counts for nothing if a client can only ping the address. */
const isUnverified = ({ clients }: PublicView): boolean => clients.some((client) => client.isUnverified);

/** Whether clients are known to be served. What is disabled isn't tried, and may be what they came for. */
function isServing(view: PublicView): boolean {
  const { health, resources } = view;
  const isDoubtful = ({ kind, subject = '' }: Issue) =>
    kind === 'unanswered' || (kind === 'disabled' && !entryOf(resources, subject)?.isFenceDevice);

  return health.up.length > 0 && !health.issues.some(isDoubtful) && !isUnverified(view);
}

/** Which nodes can't be fenced. That is tried only in an idle cluster, so it is unknown while a failed device restarts. */
function fencingText({ health: { issues }, resources }: PublicView, t: HealthMessages): string {
  const nodes = issues.flatMap(({ kind, node }) => (kind === 'unfenceable' && node) || []);
  if (nodes.length > 0) return t.issue.unfenceable(nodes, []);
  const isRestarting = Object.values(resources).some(
    ({ id, isFenceDevice, places }) =>
      isFenceDevice &&
      issues.some(({ kind, subject }) => subject === id && FAILURES.includes(kind)) &&
      places.some(({ state }) => state === 'starting' || state === 'stopping'),
  );
  return isRestarting && !issues.some(({ kind }) => kind === 'fencing-off') ? t.fencingUnproven : '';
}

/** A lab that was passed without fencing doesn't use it, so its absence is a fact to state and no warning. */
export const isUnfencedByDesign = ({ lab, health }: PublicView): boolean =>
  lab !== null &&
  !lab.isDrill &&
  health.issues.every(({ kind }) => kind === 'fencing-off') &&
  scoreOf(lab.goals, lab.verdicts, lab.trials, lab.exam, lab.passMark).passed;

/** A service without its disk may still answer, so calling it down would contradict `curl`. */
function outageTexts({ health: { down }, services }: PublicView, t: HealthMessages): string[] {
  const diskless = down.filter((id) => services.some((service) => service.id === id && service.lacksStorage));
  const waiting = down.filter((id) => services.some((service) => service.id === id && service.awaitsLocks));
  const others = down.filter((id) => !diskless.includes(id) && !waiting.includes(id));
  return [
    others.length > 0 ? t.outage(others) : '',
    diskless.length > 0 ? t.storageLost(diskless) : '',
    waiting.length > 0 ? t.awaitsLocks(waiting) : '',
  ].filter(Boolean);
}

/** keepalived serves an address without Pacemaker, and then only its client can tell how things stand. */
function withoutCluster({ clients }: PublicView, language: Language): HeadlineText {
  const t = healthMessages[language];
  const shared = clients.find(({ holders }) => holders.length > 1);
  if (shared)
    return {
      tone: 'danger',
      title: t.splitBrain,
      detail: t.violation['active-twice']([shared.address], shared.holders),
    };
  const client = clients.find(({ problem }) => problem) ?? clients[0];
  if (!client) return { tone: 'plain', title: t.noCluster, detail: '' };
  return client.problem
    ? { tone: 'bad', title: t.outage([client.address]), detail: client.problem.text[language] }
    : { tone: 'good', title: t.serves(client.servedBy ?? '', client.address), detail: '' };
}

function violationText({ violations }: Health, t: HealthMessages): string | undefined {
  const [worst] = violations;
  const same = violations.filter(({ kind }) => kind === worst?.kind).map(({ what }) => what);
  return worst && t.violation[worst.kind](same, worst.machines);
}

/** The account says how a node's fencing stands. */
function wordingOf({ machines, account }: PublicView, { kind, node = '' }: Issue): keyof HealthMessages['issue'] {
  const { fence, power } = entryOf(machines, node) ?? {};
  const fencing = account?.fencings.find(({ target }) => target === node)?.state;

  if (kind === 'fencing' && fencing === 'failed') return 'refencing';
  if (kind === 'silent' && power === 'running') return 'dropped-out';
  return kind === 'offline' && fence && fencing === 'done' ? 'fenced' : kind;
}

/** Subjects share a clause if they have the issue on the same nodes. */
function clauseOf(view: PublicView, issue: Issue, t: HealthMessages): string {
  const wording = wordingOf(view, issue);
  const same = view.health.issues.filter((each) => wordingOf(view, each) === wording);
  const nodesOf = ({ subject }: Issue) => same.flatMap((each) => (each.subject === subject && each.node) || []);

  const nodes = nodesOf(issue);
  const alike = same.filter((each) => `${nodesOf(each)}` === `${nodes}`);
  return t.issue[wording](nodes, [...new Set(alike.flatMap(({ subject }) => subject ?? []))]);
}

/** A clause for each kind of issue. Of a resource that has failed, it is no news that it is barred or stopped. */
export function issueTexts(view: PublicView, t: HealthMessages): string[] {
  const { issues } = view.health;
  const failed = issues.flatMap(({ kind, subject }) => (kind === 'failed' ? subject : []));
  const news = issues.filter(
    ({ kind, subject }) => !['failure', 'barred', 'stopped'].includes(kind) || !failed.includes(subject),
  );

  return [...new Set(news.map((issue) => clauseOf(view, issue, t)))];
}

/** The machines whose fencing a headline names. */
export function fencingsIn({ title, detail }: HeadlineText, view: PublicView, language: Language): string[] {
  const text = line(title, detail).toLowerCase();
  return view.health.issues
    .filter((issue) => ['fencing', 'refencing', 'unclean', 'fenced'].includes(wordingOf(view, issue)))
    .filter((issue) => text.includes(clauseOf(view, issue, healthMessages[language]).toLowerCase()))
    .flatMap(({ node }) => node ?? []);
}

function countsOf(view: PublicView, language: Language): string {
  const t = healthMessages[language];
  if (view.sites.length === 0) return '';
  const nodes = Object.values(view.machines).filter(({ site, cluster }) => site ?? cluster);
  const remotes = view.sites.flatMap((site) => site.remotes);
  const online =
    nodes.filter(({ cluster, state }) => cluster?.quorate && state !== 'joining').length +
    remotes.filter(({ state }) => state !== 'offline' && state !== 'unclean').length;
  const { total, instances } = summarizeResources(view);
  return line(
    ...view.sites.flatMap(({ site, tickets }) =>
      tickets.flatMap(({ name, isGranted }) => (isGranted ? t.holder(siteName(site), name) : [])),
    ),
    online > 0 ? t.online(online, nodes.length + remotes.length) : '',
    // The line is short, and the drawing lists disabled resources.
    total > 0 ? topologyMessages[language].resource.running({ ...instances, disabled: 0 }) : '',
  );
}
