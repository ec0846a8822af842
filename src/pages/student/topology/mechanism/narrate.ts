import type { PublicView } from '../../../../engine/view';
import { groupBy } from '../../../../kernel/group';
import { entryOf } from '../../../../kernel/records';
import type { Language } from '../../../../text/translated';
import { downtimeAt } from '../../../../views/account/account-view';
import { DELAYS, type ShotView, type WaitKind } from '../../../../views/mechanism-view';
import { groupByPartition, partitionCount } from '../../../shared/state/cluster';
import { preciseDuration } from '../../../shared/time-text';
import { accountMessages } from '../../timeline/account-messages';
import { recentAccount } from '../../timeline/account-text';
import { recalledOutageMs } from '../client-text';
import { fencingsIn, headlineOf } from '../headline-text';
import { aftermathTexts, obstacleTexts } from './conditions';
import { type MechanismMessages, mechanismMessages } from './messages';
import { phaseOf, type ShotPhase } from './shot-phase';

export interface Line {
  readonly tone: 'bad' | 'warn' | 'plain';
  readonly text: string;
}

type ToldWait = Extract<WaitKind, keyof MechanismMessages['wait']>;

/** Machines that wait for the same thing share a sentence. */
function waitTexts({ mechanism }: PublicView, t: MechanismMessages, kinds: readonly ToldWait[]): string[] {
  return kinds.flatMap((kind) => {
    const waits = mechanism.waits.filter((wait) => wait.kind === kind);
    return [...new Set(waits.map(({ subject }) => subject))].map((subject) => {
      const machines = waits.flatMap((wait) => (wait.subject === subject ? wait.machine : []));
      return t.wait[kind](machines.sort().join(', '), subject ?? '');
    });
  });
}

export function unnoticedTexts({ mechanism: { unnoticed, waits } }: PublicView, t: MechanismMessages): string[] {
  return unnoticed.flatMap(({ kind, machine, resource }) => {
    const isMonitored = waits.some((wait) => wait.machine === machine && wait.subject?.split(' ')[0] === resource);
    return kind === 'failure' ? t.unnoticed(resource, machine, isMonitored) : [];
  });
}

const delayTexts = ({ mechanism }: PublicView, t: MechanismMessages): string[] =>
  DELAYS.flatMap((kind) => mechanism.waits.filter((wait) => wait.kind === kind)).map(
    ({ kind, machine, subject = '' }) => t.delay(machine, t.timer[kind](subject)),
  );

function raceTexts(view: PublicView, t: MechanismMessages): string[] {
  const { shots } = view.mechanism;
  return shots.flatMap((shot) => {
    const rival = shots.find(({ by, target }) => by === shot.target && target === shot.by);
    if (!rival || rival === shot) return [];
    if (shot.hit === shot.target && phaseOf(view, rival) === 'abandoned') return t.raceWon(shot.by, rival.by);
    if (shot.state !== 'pending' || rival.state !== 'pending' || shot.by > rival.by) return [];
    const delayed = [shot, rival].filter((each) => phaseOf(view, each) === 'delayed');
    return t.race(shot.by, rival.by, delayed.length === 1 ? delayed[0]?.by : undefined);
  });
}

/** The cause joins the sentence while the node is unclean, because that is then what the diagnosis was asked about. */
function failedFencingTexts(
  view: PublicView,
  t: MechanismMessages,
  named: readonly string[],
  cause?: string,
): string[] {
  const unclean = view.health.issues.find(({ kind }) => kind === 'unclean')?.node;
  return view.mechanism.shots
    .filter((shot) => phaseOf(view, shot) === 'failed')
    .map((shot) => {
      const { by, target, reachedLimit } = shot;
      const why = cause && target === unclean ? ` ${cause}` : '';
      if (named.includes(target))
        return reachedLimit ? t.noMoreAttempts(reachedLimit) + why : why.trim() || t.awaitsFencing;
      if (reachedLimit) return t.gaveUp(by, target, reachedLimit) + why;
      return why ? t.notFenced(by, target) + why : t.shot.failed(shot);
    });
}

/** The VRRP masters of each address. */
function mastersOf({ roles }: PublicView): string[][] {
  const masters = roles.routers.filter(({ state }) => state === 'MASTER');
  return [...groupBy(masters, ({ address }) => address).values()].map((same) => same.map(({ machine }) => machine));
}

function quorumTexts(view: PublicView, t: MechanismMessages): string[] {
  const { partitions } = groupByPartition(view);
  const ignores = (site: string) => view.sites.find((each) => each.site === site)?.ignoresQuorum;
  // A policy that is withheld allows neither claim.
  const waits = (site: string) => ignores(site) === false;
  if (
    partitions.length > 1 &&
    partitions.every(({ belief }) => !belief.quorate && !belief.waitsForAll && waits(belief.site))
  )
    return [
      t.noQuorumAnywhere(partitions.map(({ members }) => members.map(({ name }) => name).join(', ')).join(' | ')),
    ];
  return partitions.flatMap(({ members, belief: { site, quorate, waitsForAll, votes, quorum } }) => {
    const names = members.map(({ name }) => name).join(', ');
    if (quorate) return [];
    if (ignores(site)) return t.ignoresQuorum(names);
    return waitsForAll ? t.waitsForAll(names) : t.noQuorum(names, votes, quorum, waits(site));
  });
}

/** The headline names what runs twice. This says why it goes on. */
function dangerTexts({ account, health }: PublicView, language: Language): string[] {
  const t = accountMessages[language];
  const kinds = health.violations.map(({ kind }) => kind);
  if (!kinds.includes('mounted-twice') && !kinds.includes('active-twice'))
    return kinds.includes('diverged') ? [t.diverged] : [];

  const isUnfenced =
    account?.phases.some(({ name }) => name === 'takeover') && account.fencings.every(({ state }) => state !== 'done');
  return [isUnfenced ? t.unfencedStart : t.twoCopies];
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

/** What a fault that the cluster has overcome has cost its clients. */
function costText(view: PublicView, language: Language): string {
  const t = accountMessages[language];
  const account = recentAccount(view);
  if (!account?.outages || account.phases.length === 0 || view.health.down.length > 0) return '';
  if (account.to === null || account.outcome === 'harmed') return '';
  if (account.outages.length === 0) return isUndecided(view) ? '' : t.unaffected;

  const longest = downtimeAt(account, view.clock.now)?.ms ?? 0;
  if (account.outages.length === 1 && longest === recalledOutageMs(view)) return '';
  return t.waited(preciseDuration(longest, language).replaceAll(' ', '\u00a0'), account.outages.length);
}

/** Of a fencing that is named elsewhere, only what the cluster waits for is left to say. */
function shotText(view: PublicView, shot: ShotView, t: MechanismMessages, isNamed: boolean): string {
  const phase = phaseOf(view, shot);
  if (isNamed && phase === 'done') return '';
  if (isNamed && phase === 'delayed') return t.awaitsDelay(shot.by);
  if (isNamed && (phase === 'requested' || phase === 'firing')) return t.awaitsDevice(shot.by, shot.device);

  return t.shot[phase](shot, entryOf(view.machines, shot.target)?.fence?.hasMissed);
}

/** The narration without what the headline says. */
export function captionOf(view: PublicView, language: Language): Line[] {
  const headline = headlineOf(view, language);
  return narrate(view, language, fencingsIn(headline, view, language)).filter(
    ({ text }) => !headline.detail.includes(text),
  );
}

/**
 * What the cluster is doing and waiting for, in sentences. The one that matters most comes first. `named` are the
 * machines whose fencing the reader has been told of.
 */
export function narrate(view: PublicView, language: Language, named: readonly string[] = []): Line[] {
  const t = mechanismMessages[language];
  const { rings, shots, steps } = view.mechanism;
  const waits = (...kinds: ToldWait[]) => waitTexts(view, t, kinds);
  const shotsIn = (...phases: ShotPhase[]) =>
    phases.flatMap((phase) =>
      shots
        .filter((shot) => phaseOf(view, shot) === phase)
        .flatMap((shot) => shotText(view, shot, t, named.includes(shot.target)) || []),
    );
  const blocked = Object.values(view.resources).flatMap(({ id, kind, places }) =>
    places.flatMap(({ state, machine }) => (state === 'blocked' && kind !== 'group' ? t.blocked(id, machine) : [])),
  );
  const cause = view.health.cause?.[language];
  const isFencing = shots.some(({ state }) => state === 'pending');
  const races = raceTexts(view, t);
  const leaderless = groupByPartition(view).partitions.filter(({ belief }) => belief.pacemaker && belief.dc === null);
  const complaints = view.clients.flatMap(({ downSince, problem }) =>
    downSince !== null && problem ? problem.text[language] : [],
  );
  const masters = mastersOf(view);
  const [outcome, ...lasting] = [
    ...(isFencing ? [] : races),
    ...shotsIn('done', 'assumed', 'abandoned'),
    ...obstacleTexts(view, t),
    ...complaints,
    ...aftermathTexts(view, t),
  ];
  const ending = [outcome, costText(view, language)].filter(Boolean).join(' ');
  const lines = (tone: Line['tone'], ...texts: string[][]) => texts.flat().map((text) => ({ tone, text }));
  return [
    ...lines(
      'bad',
      shotsIn('astray', 'missed'),
      dangerTexts(view, language),
      masters.flatMap((names) => (names.length > 1 ? t.masters(names.join(', ')) : [])),
    ),
    ...lines(
      'warn',
      waits('token', 'consensus', 'qdevice'),
      isFencing ? races : [],
      waits('watchdog'),
      shotsIn('firing', 'delayed', 'watchdog', 'requested'),
      failedFencingTexts(view, t, named, cause),
      waits('demote', 'stop', 'promote', 'start', 'action'),
      unnoticedTexts(view, t),
      waits('dampen', 'monitor', 'last-man'),
      // These waits can take minutes, which is too long to keep the cause back.
      delayTexts(view, t).map((text) => (cause ? `${text} ${cause}` : text)),
      steps.slice(0, 1).map(({ operation, resource, machine }) => t.next(t.step[operation](resource), machine)),
      blocked,
      view.roles.stalled.map(({ machine }) => t.stalled(machine)),
      quorumTexts(view, t),
      leaderless.map(({ members }) => t.election(members.map(({ name }) => name).join(', '))),
      cause ? [cause] : [],
    ),
    ...lines(
      'plain',
      ending ? [ending] : [],
      lasting,
      [...new Set(masters.flat())].map(t.master),
      rings.flatMap(({ members, lostAt }) => (members.length > 1 && !lostAt ? t.circles(members.join(' → ')) : [])),
    ),
  ];
}
