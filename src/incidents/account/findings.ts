/** Draws the conclusions from the evidence: the outages, the episodes, the final state and the review. */

import { reviewCib } from '../../analysis/review/cib';
import { EXPLICIT_RULE_IDS } from '../../analysis/review/rule-ids';
import type { Translated } from '../../text/translated';
import type { Run } from '../evidence/run';
import { byTime, NEVER } from '../evidence/source';
import { describeDrbd, drbdProblems } from '../pasted/drbd';
import type { Reading } from '../reading';
import { levelOf } from '../replay';
import { type FailureEvent, ofKind, type StoryEvent } from '../story/events';
import { gather } from '../story/gather';
import { storyMessages } from '../story/messages';
import { causedBy } from './causes';
import { type ClusterState, stateOf } from './cluster-state';
import { reviewConf } from './conf-review';
import { unreadResult, withDoubt } from './doubts';
import { durationsOf } from './durations';
import { withEarlierOutages } from './earlier-outages';
import { episodesOf } from './episodes';
import { loggedState, recordedState } from './final-state';
import { EXCERPT_LINES_MAX, lineAccount } from './line-account';
import { beginsWithNodeAway, lossBefore } from './member-lists';
import type { Outage } from './outage';
import { availabilityOf, serviceTest } from './outages';
import { overlapsOf } from './overlaps';
import { missingFencing, splitBrainRemains } from './split-brain-text';
import { splitBrainsOf } from './split-brains';
import { fallback, type Statement, statement } from './statement';
import type { Findings } from './summary';
import { brokenConnections, brokenDevices, missingQuorum, openFailures } from './unresolved';
import { usualCauses } from './usual-causes';
import { possibleDamage, viewedState, viewStatements } from './view-text';
import { wasOutOfTouch } from './watch';

/** crm_mon's times are those of the history, which may be of an operation's beginning. */
const HISTORY_TIME_TOLERANCE_MS = 120_000;
/** The nodes of a cluster start within this time of each other. */
const START_UP_MS = 30_000;

export function findingsOf(
  reading: Reading,
): Findings & { readonly outages: readonly Outage[]; readonly runs: readonly Run[] } {
  const { replayed, facts, plans, secrets, corosync, status, disagreements } = reading;
  const { narrator, recorded, steps, last, lastWithStatus } = replayed;
  const tokenMs = corosync?.tokenMs ?? null;
  const gathered = gather({
    narrator,
    facts,
    plans,
    recorded,
    secrets,
    tokenMs,
    zone: reading.merged.zone,
    levelOf: (node, device) => levelOf(replayed, node, device),
  });
  const isTold = (listed: StoryEvent & { node: string }) =>
    gathered.events.some(
      (each) =>
        each.kind === listed.kind &&
        'node' in each &&
        each.node === listed.node &&
        Math.abs(each.time - listed.time) < HISTORY_TIME_TOLERANCE_MS,
    );
  const events = [...gathered.events, ...(status?.events ?? []).filter((each) => !isTold(each))].sort(byTime);
  const end = Math.max(
    0,
    steps.at(-1)?.time ?? 0,
    facts.of('boot').at(-1)?.time ?? 0,
    ...[...facts.coverage.values()].map(({ to }) => to),
  );
  const availability = availabilityOf({ ...gathered, facts, plans, sightings: narrator.sightings, end });
  const isService = serviceTest(narrator.sightings, facts);
  // A resource that was deleted is not down.
  const exists = (id: string) =>
    !last || last.cluster.instancesOf(id).some(({ orphan }) => !orphan) || !narrator.sightings.kinds.has(id);
  const outages = availability.outages
    .filter(({ resource, to }) => to.latest < NEVER || exists(resource))
    .map((outage) =>
      outage.to.latest === NEVER && unreadResult(facts, outage) ? { ...outage, isEndInDoubt: true } : outage,
    );

  const states = [
    status?.state,
    lastWithStatus && stateOf(lastWithStatus.result, lastWithStatus.step, steps[lastWithStatus.step]?.time ?? 0),
  ];
  const state = states
    .flatMap((each) => each ?? [])
    .sort(byTime)
    .at(-1);
  const isFromLogs = facts.coverage.size > 0 && (!state || events.some((event) => outdates(event, state)));
  const missing = availability.missing.filter(({ resource }) => exists(resource));
  const views = disagreements.find(({ isCurrent }) => isCurrent && state === status?.state) ?? null;
  const recordedEnd = () => (views ? viewedState(views) : state ? recordedState(state) : { end: [], wrong: [] });
  const final = isFromLogs ? loggedState(events, { ...availability, outages, missing }, facts) : recordedEnd();
  // A DC's log shows all that the cluster does, once the transition that it began has ended.
  const concluded = facts
    .of('transition-end')
    .findLast(({ witness, isComplete }) => isComplete && facts.isWhole(witness));
  const hasAllLogs = facts.isComplete && facts.nodes.every((node) => facts.isWhole(node));
  // Unlike a CIB, a pasted status has no history of what the cluster did.
  const pasted = !isFromLogs && state === status?.state ? status?.pasted : undefined;
  const hasHistory = !isFromLogs && !pasted;
  const watchedFrom = facts.coverage.get(concluded?.witness ?? '')?.watched.from ?? NEVER;
  const endsInLoss = facts
    .of('ring')
    .some(({ time, left }) => left.length > 0 && time > (concluded?.time ?? 0) + 1_000);
  const isWatched = (time: number, since = NEVER) =>
    hasHistory ||
    (concluded !== undefined &&
      (concluded.time >= time - 1_000 || (hasAllLogs && !endsInLoss)) &&
      watchedFrom <= since + 1_000 &&
      !wasOutOfTouch(concluded.witness, since, Math.max(time, concluded.time), facts));
  const runsOf = Map.groupBy(gathered.runs, ({ resource }) => resource);
  // A service that starts or is promoted without a probe or a stop before it was down when the logs begin.
  const beginsInOutage = ofKind(events, 'action')
    .flatMap(({ verb, resources }) => (verb === 'Start' || verb === 'Promote' ? resources : []))
    .some((resource) => isService(resource) && /^(start|promote)$/.test(runsOf.get(resource)?.[0]?.task ?? 'start'));
  // What the DC saw before its log begins is unknown, though another node's log covers that time.
  const beginsInTransition =
    facts.of('transition', 'transition-end').find(({ witness }) => witness === concluded?.witness)?.kind ===
    'transition-end';
  const isDcLogLate = [...facts.coverage.values()].some(
    ({ watched }) => watched.from < watchedFrom - (beginsInTransition ? 1_000 : START_UP_MS),
  );
  // A node that left may have been the DC, and taken the record of its resources with it.
  const showsOutages =
    hasHistory ||
    (hasAllLogs && !beginsInOutage && !isDcLogLate) ||
    !(facts.of('peer').length > 0 || gathered.runs.some(({ task }) => task === 'start' || task === 'stop'));
  const mask = (text: string) => secrets.mask(text);
  const masked = (text: Translated) => statement(({ language }) => mask(text[language]));
  const isExcerpt = !state && reading.merged.lines.length <= EXCERPT_LINES_MAX;
  const hasStartedSince = ({ resource, time }: FailureEvent) =>
    runsOf.get(resource)?.some((run) => run.task === 'start' && !run.isFailure && run.time > time);
  const agentOf = (resource: string) =>
    last?.cluster.instancesOf(resource).find((each) => each.kind === 'primitive')?.agent.type;
  const lasting = [...ofKind(events, 'failure'), ...(pasted?.undated ?? [])].filter((each) => !hasStartedSince(each));
  const reported = splitBrainsOf(events, gathered.runs, facts);
  const unreported = overlapsOf({ events, runs: gathered.runs, facts, kinds: narrator.sightings.kinds }).filter(
    ({ start }) => isService(start.resource) && !reported.some((split) => split.start === start),
  );
  const splitBrains = [...reported, ...unreported].sort((a, b) => byTime(a.start, b.start));
  // What is stopped in one view may run in another.
  const down = status && pasted && !views ? withEarlierOutages(status, reading.singleStatuses, disagreements) : [];
  return {
    events,
    splitBrains,
    isWatched,
    lastTime: end,
    views: viewStatements(disagreements),
    status: pasted && { ...pasted, down, isAlone: gathered.events.length === 0 },
    showsOutages,
    isExcerpt,
    runs: gathered.runs,
    ...lineAccount(reading, { events, runs: gathered.runs, splitBrains }, mask),
    isFromLogs,
    durationsOf: (episode) => durationsOf(episode, gathered.runs, facts),
    lossBefore: (fencing) => lossBefore(fencing, facts),
    undated: status?.pasted?.undated ?? [],
    outages,
    episodes: episodesOf(events, outages, splitBrains, isService).map((episode) => withDoubt(episode, facts)),
    isService,
    calm:
      !showsOutages ||
      views !== null ||
      (!isFromLogs && state?.isStarting) ||
      (isFromLogs && (beginsWithNodeAway(facts) || isDcLogLate)) ||
      reading.contents.untimed.length > 0 ||
      (!state && facts.coverage.size === 0 && reading.merged.lines.length > 0) ||
      !isWatched(events.at(-1)?.time ?? 0) ||
      (isFromLogs && facts.of('recorded-failure', 'symptom', 'agent-output').length > 0)
        ? fallback('unknownOutage')
        : calmOf(reading, state !== undefined),
    end: final.end,
    wrong: [
      ...splitBrainRemains(
        splitBrains.filter(({ start }) => isService(start.resource)),
        isFromLogs,
      ),
      ...final.wrong,
      ...disagreements.filter((each) => isFromLogs || each !== views).flatMap(possibleDamage),
      ...(isFromLogs ? [...missingQuorum(facts), ...openFailures(events, gathered.runs, facts)] : []),
      ...usualCauses(lasting, agentOf),
      ...missingFencing(splitBrains, events),
      ...brokenDevices(events),
      ...brokenConnections(events),
      ...drbdProblems(reading.contents.drbd).map(masked),
    ],
    inventory: reading.contents.pasted.inventory.map(masked),
    drbd: reading.contents.drbd.map(describeDrbd).map(masked),
    review: [...reviewOf(reading), ...(corosync ? reviewConf(corosync.config) : [])],
  };
}

function outdates(event: StoryEvent, { time }: ClusterState): boolean {
  if (event.kind === 'action' || event.kind === 'fencing')
    return (event.doneAt ?? 0) > time + 999 || (event.doneAt !== null && event.time >= time);
  return event.time > time + 999 && (event.kind === 'failure' || (event.kind === 'node' && event.change !== 'booted'));
}

function calmOf({ facts, corosync, replayed }: Reading, hasStatus: boolean): Statement {
  if (hasStatus || facts.coverage.size > 0) return statement(({ t }) => t.calm);
  if (replayed.last || !corosync) return statement(({ t }) => t.noStatus);
  const { names, tokenMs } = corosync;
  return statement(({ t, nodes, language }) =>
    t.onlyConf(nodes([...names.values()]), storyMessages[language].duration(tokenMs / 1000)),
  );
}

function reviewOf({ replayed: { last, steps, inputs }, secrets, contents }: Reading): Statement[] {
  if (!last) return [];
  // The status of a CIB that has none is only assumed.
  const { cib } = last.cluster;
  const given = inputs.at(-1)?.hasStatus
    ? cib
    : { ...cib, children: cib.children.map((each) => (each.name === 'status' ? { ...each, children: [] } : each)) };
  const isWhole = contents.pasted.gaps.length === 0;
  const { findings } = reviewCib(given, last.cluster.now * 1000);
  const certain = findings.filter(({ rule }) => isWhole || EXPLICIT_RULE_IDS.includes(rule));

  return certain.map(({ kind, text, cure }) =>
    causedBy(
      kind,
      statement(({ language }) => secrets.mask(`${text[language]} ${cure[language]}`), [steps.length - 1]),
    ),
  );
}
