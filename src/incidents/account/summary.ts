/** Answers the owner's questions in their order: what was down, why, what the cluster did, how it ended, and what is still wrong. */

import { inBoth, type Translated } from '../../text/translated';
import { beginningOf, type FencingEvent, ofKind, type StoryEvent } from '../story/events';
import { adviser, causeIn } from './causes';
import { type Episode, eventsOf } from './episodes';
import type { FinalState } from './final-state';
import type { LineAccount } from './line-account';
import { accountMessages } from './messages';
import { outageStatements } from './outage-text';
import { splitBrainStatement } from './split-brain-text';
import type { SplitBrain } from './split-brains';
import { CITATIONS_MAX, type Fallback, fallback, type Statement, statement } from './statement';

export interface Section {
  readonly topic: keyof typeof accountMessages.en.topic;
  readonly title: Translated;
  /** The heading of the incident that it is about, where the files have several. */
  readonly episode: Translated | null;
  readonly statements: readonly Statement[];
}

export interface Findings extends FinalState, LineAccount {
  /** The gravest first. */
  readonly episodes: readonly Episode[];
  readonly events: readonly StoryEvent[];
  readonly splitBrains: readonly SplitBrain[];
  /** What stands for the outages where there is no episode. */
  readonly calm: Statement;
  /** The pasted status that gives the final state. If it `isAlone`, all events are its own, and nothing links them. */
  readonly status?: { readonly down: readonly Statement[]; readonly isPartial: boolean; readonly isAlone: boolean };
  /** How the statuses of different nodes disagree. */
  readonly views: readonly Statement[];
  /** What an incomplete configuration text defines. */
  readonly inventory: readonly Statement[];
  readonly drbd: readonly Statement[];
  readonly review: readonly Statement[];
  /** False if a resource may have been down on a node without a log. */
  readonly showsOutages: boolean;
  readonly isExcerpt: boolean;
  /** A status's failures whose time is unknown. */
  readonly undated: readonly StoryEvent[];
  /** The final state is that of the logs, not of a status. */
  readonly isFromLogs: boolean;
  /** Whether the files would show an outage or a response at a time, so that their silence means something. */
  isWatched(time: number, since?: number): boolean;
  /** Of the last line or input. */
  readonly lastTime: number;
  lossBefore(fencing: FencingEvent): Statement;
  durationsOf(episode: Episode): Statement[];
  /** False for a fence device. */
  isService(resource: string): boolean;
}

export interface Voice {
  tell(event: StoryEvent): Translated;
  clock(time: number): string;
}

/** How many episodes are told in full, and how many statements a section has. */
const EPISODES_MAX = 3;
const STATEMENTS_MAX = 8;

function isChain(event: StoryEvent): boolean {
  switch (event.kind) {
    case 'node':
      return event.change !== 'dc' && event.change !== 'booted';
    case 'resource':
      return event.change !== 'disabled' && event.change !== 'idle';
    case 'quorum':
      return !event.isStartUp;
    default:
      return (
        event.kind === 'failure' ||
        event.kind === 'daemon' ||
        event.kind === 'corosync' ||
        event.kind === 'configuration'
      );
  }
}

/** An input has whole seconds, so a condition may seem older than the failure that led to it. */
const inChainOrder = (a: StoryEvent, b: StoryEvent) =>
  Math.floor(beginningOf(a) / 1000) - Math.floor(beginningOf(b) / 1000) ||
  Number(a.kind === 'resource') - Number(b.kind === 'resource');

/** What a side without quorum could not do matters only if nobody else did anything. */
function responseOf(events: readonly StoryEvent[], isService: (resource: string) => boolean): StoryEvent[] {
  const actions = events.filter((event) => event.kind === 'action' && event.resources.some(isService));
  const done = events.filter((event) =>
    event.kind === 'fencing'
      ? event.outcome !== 'no-quorum'
      : event.kind === 'action' && event.outcome === 'done' && actions.includes(event),
  );
  const hasRecovered = done.some((event) => event.kind === 'action' && event.to !== null);
  const isOpen = (event: StoryEvent) =>
    event.kind === 'fencing'
      ? done.length === 0
      : event.kind === 'resource'
        ? event.change === 'idle'
        : event.kind === 'action' && event.outcome === 'planned' && actions.includes(event);
  const endOf = (event: StoryEvent) => ('doneAt' in event && event.doneAt) || event.time;
  return events
    .filter((event) => done.includes(event) || (!hasRecovered && isOpen(event)))
    .sort((a, b) => Math.floor(a.time / 1000) - Math.floor(b.time / 1000) || endOf(a) - endOf(b));
}

/** Only the items that are shown or cited are put into words, since a long log has thousands. */
function cutAndTell<Item>(items: readonly Item[], tell: (item: Item) => Statement): Statement[] {
  if (items.length <= STATEMENTS_MAX + 1) return items.map(tell);
  const rest = items.slice(STATEMENTS_MAX - 2, -2);
  return [
    ...items.slice(0, STATEMENTS_MAX - 2).map(tell),
    statement(
      ({ t }) => t.more(rest.length),
      rest.slice(0, CITATIONS_MAX).flatMap((item) => tell(item).sources),
    ),
    ...items.slice(-2).map(tell),
  ];
}

const cut = (statements: readonly Statement[]): Statement[] => cutAndTell(statements, (each) => each);

const isUnanswered = ({ episode, statements }: Section): boolean =>
  !episode && statements.every(({ isUnknown }) => isUnknown);

/** A title such as "Other signs" needs something before it. */
const asOpening = (section: Section): Section =>
  ['others', 'signs', 'lines', 'unusual'].includes(section.topic)
    ? { ...section, title: inBoth((language) => accountMessages[language].opening) }
    : section;

/** An excerpt that stops at the fault, or goes on to more trouble, doesn't show that. */
const endedWell = (fault: StoryEvent, { isExcerpt, lastTime, wrong, signs, gravest }: Findings): boolean =>
  !isExcerpt ||
  (wrong.length === 0 && fault.time < lastTime && [...signs, ...gravest].every(({ time }) => (time ?? 0) < fault.time));

function isOpenEnded(findings: Findings): boolean {
  const { isExcerpt, unusual, events, episodes, signs, unrecognised, gravest, meaning } = findings;
  if (isExcerpt && (unusual.length > 0 || gravest.length > 0)) return true;
  const hasDoubt =
    (isExcerpt && events.length === 0) ||
    [episodes, signs, unrecognised, gravest, meaning].some(({ length }) => length > 0);
  return hasDoubt && !findings.isWatched(events.at(-1)?.time ?? 0);
}

/** What "Still wrong" says if it lists nothing. A finding of the review is a remaining problem too. */
function closingRemark(findings: Findings): Fallback {
  const isUnknown = findings.status?.isPartial ?? isOpenEnded(findings);
  if (findings.review.length > 0) return isUnknown ? 'unknownBeyondReview' : 'nothingBeyondReview';
  return isUnknown ? 'unknownEnd' : 'nothingWrong';
}

export function summaryOf(findings: Findings, { tell, clock }: Voice): Section[] {
  const { isService, episodes, events, calm, end, wrong, review, status } = findings;
  const section = (
    topic: Section['topic'],
    statements: readonly Statement[],
    episode: Translated | null = null,
  ): Section[] =>
    statements.length > 0
      ? [{ topic, title: inBoth((language) => accountMessages[language].topic[topic]), episode, statements }]
      : [];
  const told = (own: readonly StoryEvent[]): Statement[] =>
    [...Map.groupBy(own, (event) => tell(event).en).values()].map((same) => {
      const first = same[0] as StoryEvent;
      const text = tell(first);
      const counted = statement(({ t, language }) =>
        same.length > 1 ? `${text[language]} ${t.times(same.length)}` : text[language],
      );
      return {
        ...counted,
        ...causeIn(first),
        time: beginningOf(first),
        sources: same.flatMap(({ sources }) => sources),
      };
    });
  const orElse = (statements: readonly Statement[], key: Fallback) =>
    statements.length > 0 ? statements : [fallback(key)];
  const splitBrainsIn = (episode: Episode) =>
    findings.splitBrains
      .filter(({ loss, start }) => isService(start.resource) && eventsOf(episode).includes(loss))
      .map((split) => splitBrainStatement(split, clock));
  const full = episodes.slice(0, EPISODES_MAX);
  const inFull = (episode: Episode, at: number) => {
    const { time, outages, cause, events: own } = episode;
    const isWatched = findings.isWatched(own.at(-1)?.time ?? time, (cause ?? own[0])?.time);
    const earlierLosses = ofKind(own, 'fencing')
      .filter((event) => event.cause === 'left-cluster' && !ofKind(own, 'node').some(({ change }) => change === 'lost'))
      .map(findings.lossBefore);
    const heading =
      episodes.length > 1
        ? inBoth((language) => accountMessages[language].episode(at + 1, episodes.length, clock(time)))
        : null;
    // The side that was cut off tells of the same split, which is left out if the other side does too.
    const isLossTold = [cause, ...own].some(
      (event) => event?.kind === 'node' && event.change === 'lost' && !event.isMinorityView,
    );
    const isEcho = (event: StoryEvent) => isLossTold && event.kind === 'node' && event.isMinorityView;
    const chain = own.filter(
      (event) =>
        isChain(event) &&
        !isEcho(event) &&
        event.time >= (cause?.time ?? 0) - (cause?.kind === 'corosync' ? 600_000 : 1_000),
    );
    const movesService = own.some((event) => event.kind === 'action' && event.resources.some(isService));
    const response = cut(told(responseOf(own, movesService ? isService : () => true)));
    return [
      ...section(
        'down',
        orElse(
          cut(outageStatements(outages, clock)),
          isWatched && findings.showsOutages ? 'noOutage' : 'unknownOutage',
        ),
        heading,
      ),
      ...section(
        'cause',
        [
          ...orElse(
            cause ? told([cause]) : episode.doubt ? [episode.doubt] : earlierLosses.slice(0, 1),
            'unknownCause',
          ),
          ...cut(told(chain.sort(inChainOrder))),
          ...cut(splitBrainsIn(episode)),
        ],
        heading,
      ),
      // A fencing that somebody asked for is told as the cause, with its result.
      ...section(
        'response',
        cause?.kind === 'fencing' ? response : orElse(response, isWatched ? 'noResponse' : 'unknownResponse'),
        heading,
      ),
      ...section('durations', findings.durationsOf(episode), heading),
    ];
  };
  const inBrief = (episode: Episode): Statement => {
    const { time, outages, cause, events: own } = episode;
    const fenced = own.filter((event) => event.kind === 'fencing' && event.outcome === 'done');
    const parts = [
      ...told([...(cause ? [cause] : []), ...fenced.slice(0, 1)]),
      ...splitBrainsIn(episode).slice(0, 1),
      ...outageStatements(outages, clock).slice(0, 1),
    ];
    const all = parts.length > 0 ? parts : told(own.slice(0, 1));
    return {
      ...statement(
        ({ language }) => all.map(({ text }) => text[language]).join(' '),
        all.flatMap(({ sources }) => sources),
      ),
      time,
    };
  };
  const covered = new Set(full.flatMap(({ cause, events: own }) => [cause, ...own]));
  // Somebody chose the lines of a short excerpt, so each of its events matters.
  const untold =
    findings.isExcerpt && episodes.length <= EPISODES_MAX
      ? events.filter((event) => event.kind !== 'corosync' && !covered.has(event))
      : [];
  const faults = events.filter((event) => event.kind === 'corosync' && !covered.has(event));
  const nearMisses = faults.filter((fault) => endedWell(fault, findings));
  const openFaults = faults.filter((fault) => !endedWell(fault, findings));
  const undated = told(findings.undated).map((each) => ({ ...each, time: null }));
  const advised = adviser(review);
  const happened = status?.isAlone
    ? [
        ...section('down', orElse(status.down, 'unknownOutage')),
        ...section('recorded', cut([...undated, ...told(events)])),
      ]
    : [
        ...(episodes.length > 0 ? full.flatMap(inFull) : section('down', status?.down.length ? status.down : [calm])),
        ...section('others', [...cutAndTell(episodes.slice(EPISODES_MAX), inBrief), ...cut(told(untold))]),
        ...section('recorded', cut(undated)),
      ];
  const gravest = section('gravest', findings.gravest);
  const isGravestFirst = findings.isGravestFirst && !status && episodes.every(({ doubt }) => doubt);
  // An excerpt opens with what it shows. What it cannot show comes afterwards.
  const unanswered = findings.isExcerpt ? happened.filter(isUnanswered) : [];
  const sections = [
    ...section('views', findings.views),
    ...(isGravestFirst ? gravest : []),
    ...happened.filter((each) => !unanswered.includes(each)),
    ...section('untimed', findings.untimed),
    ...section('near-misses', cut(told(nearMisses))),
    ...section('signs', advised(cut([...told(openFaults), ...findings.signs]))),
    ...(isGravestFirst ? [] : gravest),
    ...section('meaning', findings.meaning),
    ...section('drbd', findings.drbd),
    ...section('lines', findings.lines),
    ...section('unusual', findings.unusual),
    ...unanswered,
    ...section(
      'end',
      cut(findings.isFromLogs ? [statement(({ t }) => (end.length > 0 ? t.fromLogs : t.noState)), ...end] : end),
    ),
    ...section(
      'wrong',
      findings.isFromLogs || end.length + wrong.length > 0 ? orElse(advised(wrong), closingRemark(findings)) : [],
    ),
    ...section('unrecognised', findings.unrecognised),
    ...section('next', findings.next),
    ...section('inventory', findings.inventory),
    ...section('review', review),
  ];
  return sections.map((each, at) => (at === 0 ? asOpening(each) : each));
}
