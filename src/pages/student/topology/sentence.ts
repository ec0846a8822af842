/** Chooses the one sentence that the overview says about the cluster. */
import type { Issue } from '../../../analysis/health/state';
import type { PublicView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { Language } from '../../../text/translated';
import { type Account, downtimeAt, type Failover, leavesHarm } from '../../../views/account/account-view';
import type { WaitKind } from '../../../views/mechanism-view';
import { preciseDuration } from '../../shared/time-text';
import { FIRST_LAB } from '../first-lab';
import { accountMessages } from '../timeline/account-messages';
import { isLossRecent, recentAccount } from '../timeline/account-text';
import { earlierHarmful } from './aftermath';
import { plainId } from './chips';
import { type HeadlineText, headlineOf } from './headline-text';
import { healthMessages } from './health-messages';
import { mechanismMessages } from './mechanism/messages';
import { unnoticedTexts } from './mechanism/narrate';
import { phaseOf } from './mechanism/shot-phase';
import { storesOf } from './scene/stores';
import { type SentenceMessages, sentenceMessages } from './sentence-messages';

type Sentence = Pick<HeadlineText, 'tone' | 'title'>;

/** What any cluster has while one of its nodes is away. */
const SIGNS_OF_ABSENCE: readonly Issue['kind'][] = ['offline', 'partitioned', 'not-replicating', 'link-down'];

/** Failures of what still runs. The judge ranks them below a node's absence, which the picture already shows. */
const LIVE_FAILURES: readonly Issue['kind'][] = ['hung', 'unhealthy', 'address-conflict', 'error-page'];

/** States that matter less than unprotected data. */
const MILD: readonly Issue['kind'][] = ['offline', 'maintenance', 'standby', 'failure', 'banned', 'fencing-off'];

/** Danger to data comes first, then what the cluster is waiting for, then how a fault ended, and last its health. */
export function sentenceOf(view: PublicView, language: Language): Sentence {
  const t = sentenceMessages[language];
  const { tone, title } = headlineOf(view, language);
  if (view.health.state === 'withheld') return { tone, title };

  const loss = lossText(view, t);
  const danger = (tone === 'danger' ? dangerText(view, t) : undefined) ?? (isLossRecent(view) ? loss : undefined);
  if (danger || tone === 'danger') return { tone: 'danger', title: danger ?? title };

  const harm = harmText(recentAccount(view), t) ?? misfireText(view, t);
  if (harm) return { tone: 'bad', title: harm };

  const wait = membershipText(view, t) ?? fencingText(view, t) ?? recoveryText(view, language) ?? holdText(view, t);
  if (wait) return { tone: 'warn', title: withoutStop(wait) };
  if (tone === 'bad') return { tone, title };

  const earlierHarm = harmText(earlierHarmful(view), t);
  if (earlierHarm) return { tone: 'bad', title: earlierHarm };

  const failure = survivorText(view, language) ?? unprotectedText(view, language);
  if (failure) return { tone, title: failure };

  const news = outcomeText(view, language) ?? progressText(view, language);
  if (news) return { tone: tone === 'good' ? tone : 'plain', title: withoutStop(news) };

  // An earlier loss yields to any news, but not to a clean bill of health.
  return loss && view.health.issues.length === 0 ? { tone: 'plain', title: loss } : { tone, title };
}

/** The sentence, if it is about danger or harm to data. */
export function dataWarningOf(view: PublicView, language: Language): string | undefined {
  const { tone, title } = sentenceOf(view, language);
  const harms = [recentAccount(view), earlierHarmful(view)].map((account) =>
    harmText(account, sentenceMessages[language]),
  );

  return tone === 'danger' || harms.includes(title) ? title : undefined;
}

/** The sentence is set as a heading. */
const withoutStop = (text: string) => text.replace(/\.$/, '');

function dangerText({ health: { violations }, clients }: PublicView, t: SentenceMessages): string | undefined {
  const [worst] = violations;
  if (worst) {
    const subjects = violations.flatMap(({ kind, what }) => (kind === worst.kind ? what : []));
    return t.danger[worst.kind](subjects, worst.machines);
  }

  const shared = clients.find(({ holders }) => holders.length > 1);
  return shared && t.danger['active-twice']([shared.address], shared.holders);
}

function lossText({ orders }: PublicView, t: SentenceMessages): string | undefined {
  return orders?.costs.lost ? t.ordersLost(orders.costs.lost) : undefined;
}

function harmText(account: Account | null, t: SentenceMessages): string | undefined {
  const [worst] = account?.outages && leavesHarm(account) ? account.harms : [];
  return worst && t.harm[worst.kind](worst.subject);
}

function misfireText(view: PublicView, t: SentenceMessages): string | undefined {
  return view.mechanism.shots.flatMap((shot) => {
    const phase = phaseOf(view, shot);
    return phase === 'astray' || phase === 'missed' ? t.shot[phase](shot) : [];
  })[0];
}

const waitFor = ({ mechanism }: PublicView, kind: WaitKind) => mechanism.waits.find((wait) => wait.kind === kind);

function membershipText(view: PublicView, t: SentenceMessages): string | undefined {
  if (waitFor(view, 'consensus')) return t.regrouping;
  if (!waitFor(view, 'token')) return waitFor(view, 'qdevice') && t.awaitsVote;

  const down = view.health.issues
    .flatMap(({ kind, node }) => (kind === 'silent' && node) || [])
    .filter((node) => entryOf(view.machines, node)?.power !== 'running');
  return down.length > 0 ? t.unnoticed(down) : t.lostContact;
}

function fencingText(view: PublicView, t: SentenceMessages): string | undefined {
  // That it has failed says more than each new attempt.
  if (view.account?.phases.some(({ name, to }) => name === 'unfenced' && to === null)) return undefined;

  const shots = view.mechanism.shots.filter((each) => each.state === 'pending' && phaseOf(view, each) !== 'abandoned');
  const [shot] = shots;
  const starved = waitFor(view, 'watchdog');
  if (!shot) return starved && t.watchdog(starved.machine);

  const hasRival = shots.slice(1).some(({ by, target }) => by === shot.target && target === shot.by);
  if (hasRival) return t.race([shot.by, shot.target].sort());

  const phase = phaseOf(view, shot);
  return t.shot[phase === 'delayed' || phase === 'watchdog' ? phase : 'firing'](shot);
}

/** A failure that the cluster has yet to find, or what it is doing to a service. */
function recoveryText(view: PublicView, language: Language): string | undefined {
  if (view.health.issues.some(({ kind }) => kind === 'unclean' || kind === 'fencing')) return undefined;

  const [unnoticed] = unnoticedTexts(view, mechanismMessages[language]);
  const step = view.mechanism.steps.find(
    ({ isRunning, resource }) => isRunning && !entryOf(view.resources, resource)?.isFenceDevice,
  );
  return unnoticed ?? (step && sentenceMessages[language].step[step.operation](step));
}

function holdText({ hold, resources, health }: PublicView, t: SentenceMessages): string | undefined {
  if (Object.keys(resources).length === 0 || health.issues.some(({ kind }) => kind === 'no-quorum')) return undefined;
  if (hold === 'stop-all') return t.allStopped;
  return hold === 'no-fencing' ? t.needsFenceDevice : undefined;
}

/** While a node is away, what is failing on the others. */
function survivorText(view: PublicView, language: Language): string | undefined {
  const { health } = view;
  if (health.state !== 'degraded' || health.issues[0]?.kind !== 'offline') return undefined;

  const away = health.issues.flatMap(({ kind, node }) => (kind === 'offline' ? node : []));
  const failures = health.issues.filter(({ kind, node }) => LIVE_FAILURES.includes(kind) && !away.includes(node));
  return failures.length > 0 ? titleLedBy(failures, view, language) : undefined;
}

/** Without fencing, the next fault can corrupt data that several nodes reach. */
function unprotectedText(view: PublicView, language: Language): string | undefined {
  const { state, issues } = view.health;
  const [first] = issues;
  const unfenced = issues.filter(({ kind }) => kind === 'fencing-off');
  if (state !== 'degraded' || !first || !MILD.includes(first.kind) || unfenced.length === 0) return undefined;

  const hasData = storesOf(view).some(({ writers }) => writers.length > 0);
  return hasData ? titleLedBy(unfenced, view, language) : undefined;
}

/** The headline as it would be if the judge ranked these issues first. */
function titleLedBy(first: readonly Issue[], view: PublicView, language: Language): string {
  const issues = [...new Set([...first, ...view.health.issues])];
  return headlineOf({ ...view, health: { ...view.health, issues } }, language).title;
}

/** Whether something is wrong that the loss of a node doesn't account for. */
function hasOtherIssues({ health: { issues } }: PublicView, { departed }: Account): boolean {
  const away = departed.filter((name) => issues.some(({ kind, node }) => kind === 'offline' && node === name));
  const isExpected = ({ kind, node }: Issue) =>
    node ? away.includes(node) : away.length > 0 && SIGNS_OF_ABSENCE.includes(kind);
  return issues.some((issue) => issue.kind !== 'fencing-off' && !isExpected(issue));
}

/** How long clients waited in a fault that is over, and who serves them now. */
function outcomeText(view: PublicView, language: Language): string | undefined {
  const t = sentenceMessages[language];
  const account = recentAccount(view);
  if (!account?.outages?.length || account.to === null || account.outcome === 'harmed') return undefined;
  if (view.health.up.length === 0 || view.health.down.length > 0 || hasOtherIssues(view, account)) return undefined;

  const time = preciseDuration(downtimeAt(account, view.clock.now)?.ms ?? 0, language).replaceAll(' ', '\u00a0');
  if (account.outages.length > 1) return accountMessages[language].waited(time, account.outages.length);

  const standing = account.failovers.filter(({ service, to }) =>
    Object.values(view.resources).some(({ id, places }) => plainId(id) === service && places[0]?.machine === to),
  );
  if (standing.length === 0) return t.cameBack(time);

  const machines = (failovers: readonly Failover[], end: 'from' | 'to') => [
    ...new Set(failovers.map((failover) => failover[end])),
  ];
  const forced = standing.filter((failover) => followsFencing(failover, account));
  if (forced.length === 0) return t.tookOver(machines(standing, 'to'), time);
  return t.fencedAndTookOver(machines(forced, 'from'), machines(forced, 'to'), time);
}

/** Whether the node that a service left was fenced before the service came back. */
function followsFencing({ from }: Failover, { fencings, outages }: Account): boolean {
  const back = outages?.at(-1)?.to ?? Number.POSITIVE_INFINITY;
  return fencings.some(({ state, target, time }) => state === 'done' && target === from && time <= back);
}

/** Fencing is no concern while there is nothing to protect, nor in the lab that comes before it is taught. */
function progressText(view: PublicView, language: Language): string | undefined {
  const { health, sites, resources, machines, clients, labId } = view;
  const lacksOnlyFencing = health.issues.every(({ kind }) => kind === 'unfenceable' || kind === 'fencing-off');
  if (!lacksOnlyFencing || sites.length !== 1) return undefined;

  const members = Object.values(machines).filter(({ state }) => state === 'member');
  if (Object.keys(resources).length === 0 && members.length > 0)
    return sentenceMessages[language].formed(members.length);

  const [client] = clients;
  if (labId !== FIRST_LAB || !client?.servedBy || health.down.length > 0) return undefined;
  return healthMessages[language].serves(client.servedBy, client.address);
}
