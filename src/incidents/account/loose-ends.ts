/** What the logs say beyond the events: other signs of trouble, and the important lines that were not understood. */

import { placeKey } from '../evidence/sightings';
import { between, byTime, type Source } from '../evidence/source';
import type { Fact, LogFacts } from '../logs/facts';
import { isFatal } from '../logs/fatal';
import { REPEATS_LOSS, ROUTINE, systemErrorIn } from '../logs/importance';
import type { LogLine } from '../logs/parse';
import { NOISE } from '../logs/routine';
import { ofKind, type StoryEvent } from '../story/events';
import { asSentence, storyMessages } from '../story/messages';
import { causeOfSymptom } from './causes';
import { lineMessages } from './line-messages';
import { untoldMemberships } from './member-lists';
import { type Statement, statement, type Words } from './statement';
import { symptomMessages } from './symptom-messages';

/** Makes a program's words fit to be shown. */
export type Quote = (text: string) => string;

const SHOWN_MAX = 5;
const KINDS_MAX = 100;
const QUOTE_LENGTH_MAX = 240;
/** A token that stays away changes the membership within this time. */
const CONSENSUS_MS = 90_000;
/** An agent that has timed out is killed, and its result logged, within this time. */
const KILL_MS = 5_000;
/** SBD logs all lines about one request within this time. */
const SBD_REQUEST_MS = 5_000;

const withoutNumbers = (text: string) => text.replace(/\d+/g, '');
const withDaemon = ({ daemon, text, isUnstamped }: LogLine) => (daemon && !isUnstamped ? `${daemon}: ${text}` : text);
export const shortened = (text: string) =>
  text.length > QUOTE_LENGTH_MAX ? `${text.slice(0, QUOTE_LENGTH_MAX)}…` : text;

function counted(lines: readonly LogLine[], say: (words: Words) => string): Statement & { time: number } {
  const told = statement(
    (words) => (lines.length > 1 ? `${say(words)} ${words.t.times(lines.length)}` : say(words)),
    lines,
  );
  return { ...told, time: lines[0]?.time ?? 0 };
}

/** One statement for all facts with the same key. */
function alike<Each extends Fact>(
  facts: readonly Each[],
  keyOf: (fact: Each) => string,
  say: (fact: Each, words: Words) => string,
) {
  return [...Map.groupBy(facts, keyOf).values()].slice(0, KINDS_MAX).map((same) => ({
    ...counted(
      same.map(({ source }) => source),
      (words) => say(same[0] as Each, words),
    ),
    ...causeOfSymptom(same[0]),
  }));
}

/** The part of an unknown line that can be understood. */
function systemErrors({ unrecognised }: LogFacts, quote: Quote) {
  const lines = unrecognised.filter(
    (line) => line.daemon && !line.isUnstamped && systemErrorIn(line) && !ROUTINE.test(line.text),
  );
  return [...Map.groupBy(lines, (line) => `${line.node} ${systemErrorIn(line)} ${line.daemon}`).values()]
    .slice(0, SHOWN_MAX)
    .map((same) =>
      counted(same, ({ language, nodes }) =>
        lineMessages[language].systemError(quote(same[0].daemon), nodes([same[0].node]), systemErrorIn(same[0]) ?? ''),
      ),
    );
}

/** They are not offered as causes, since nothing but their time links them to an event. */
export function otherSigns(facts: LogFacts, events: readonly StoryEvent[], quote: Quote): Statement[] {
  const failures = ofKind(events, 'failure');
  const failed = new Set(failures.map((each) => `${placeKey(each)} ${each.operation}`));
  const fenced = new Set(ofKind(events, 'fencing').map(({ node }) => node));
  const kinds = new Set(events.map(({ kind }) => kind));
  const cited = new Set(events.flatMap(({ sources }) => sources));
  const reasons = new Set(failures.map(({ reason }) => reason));
  // Only the first of SBD's two lines about a request names its sender.
  const isSenderKnown = (witness: string, time: number) =>
    between(facts.of('symptom'), time - SBD_REQUEST_MS, time + SBD_REQUEST_MS).some(
      (each) => each.symptom === 'sbdMessage' && each.witness === witness && Boolean(each.names[0]),
    );
  const isTold = ({ symptom, time, witness, names: [name = ''] }: Fact<'symptom'>) =>
    (symptom === 'sbdMessage' && name === '' && isSenderKnown(witness, time)) ||
    (symptom === 'noFenceDevice' && (facts.of('device').at(-1)?.time ?? 0) > time) ||
    ((symptom === 'toBeFenced' || symptom === 'fenceAsked') && fenced.has(name)) ||
    (symptom === 'noQuorum' && (kinds.has('quorum') || facts.of('start').length > 0)) ||
    (symptom === 'corosyncLost' && kinds.has('daemon'));
  const isFollowed = ({ time, source }: Fact) =>
    cited.has(source) || between(facts.of('ring'), time, time + CONSENSUS_MS).length > 0;
  // Corosync has no link to any node while it starts, so only a late token makes that a sign.
  const delaysToken = ({ time, witness }: Fact) =>
    between(facts.of('token'), time, time + CONSENSUS_MS).some((each) => each.witness === witness && !isFollowed(each));
  // A fencing gives the agent's error only as the reason for a failed attempt.
  const hasFailedFencing =
    ofKind(events, 'fencing').some(({ error }) => error !== null) ||
    (kinds.has('fencing') && facts.of('device-result').some(({ isOk }) => !isOk));
  const lastMembership = facts.of('ring', 'members', 'formed', 'failed', 'peer', 'quorum').at(-1)?.time ?? 0;
  return [
    ...untoldMemberships(facts, events),
    ...systemErrors(facts, quote),
    ...alike(
      facts.of('sync-left').filter((fact) => !isFollowed(fact)),
      ({ witness, ids }) => `${witness} ${ids}`,
      ({ witness, ids }, { t, nodes }) => t.membersLeft(nodes([witness]), nodes(ids.map((id) => facts.nameOf(id)))),
    ),
    ...alike(
      facts.of('unreachable').filter((fact) => !isFollowed(fact) && delaysToken(fact)),
      ({ witness, id }) => `${witness} ${id}`,
      ({ witness, id }, { t, nodes }) => t.unreachable(nodes([witness]), nodes([facts.nameOf(id)])),
    ),
    ...alike(
      facts.of('symptom').filter((fact) => !isTold(fact)),
      ({ symptom, witness, names }) => `${symptom} ${witness} ${names}`,
      ({ symptom, witness, names: [first = '', second = ''] }, { language, nodes }) =>
        symptomMessages[language][symptom](nodes([witness]), first, second),
    ),
    ...alike(
      facts.of('recorded-failure').filter((fact) => !failed.has(`${placeKey(fact)} ${fact.task}`)),
      (fact) => `${placeKey(fact)} ${fact.task}`,
      (fact, { t, language, nodes }) => {
        const failure = {
          ...fact,
          operation: fact.task,
          result: quote(fact.result),
          reason: quote(fact.reason),
          timedOut: false,
          timeoutMs: null,
          expected: null,
        };
        return t.earlierFailure(
          asSentence[language](storyMessages[language].failure(failure, nodes([fact.node]))),
          fact.date,
        );
      },
    ),
    ...alike(
      facts.of('agent-output').filter(({ source, text }) => !cited.has(source) && !reasons.has(text)),
      ({ resource, witness, text }) => `${resource} ${witness} ${withoutNumbers(text)}`,
      ({ resource, witness, text }, { t, nodes }) => t.agentSaid(resource, nodes([witness]), shortened(quote(text))),
    ),
    ...alike(
      hasFailedFencing ? [] : facts.of('agent-error').filter(({ text }) => !ROUTINE.test(text)),
      ({ witness, text }) => `${witness} ${withoutNumbers(text)}`,
      ({ witness, text }, { t, nodes }) => t.fenceAgentSaid(nodes([witness]), shortened(quote(text))),
    ),
    ...alike(
      facts.of('token').filter((fact) => !isFollowed(fact)),
      ({ witness, isLost }) => `${witness} ${isLost}`,
      ({ witness, isLost, time }, { t, nodes }) =>
        t.token(nodes([witness]), isLost) + (lastMembership < time ? ` ${t.noMembership}` : ''),
    ),
  ].sort(byTime);
}

/** Returns a test for the lines that only repeat one of the events. */
export function echoTest(events: readonly StoryEvent[]): (line: LogLine) => boolean {
  const hasLoss = events.some(
    (event) => event.kind === 'fencing' || (event.kind === 'node' && event.change === 'lost'),
  );
  const timeouts = ofKind(events, 'failure').filter(({ timedOut }) => timedOut);
  const repeatsTimeout = ({ text, time }: LogLine) =>
    / process \(PID \d+\) timed out/.test(text) &&
    between(timeouts, time, time + KILL_MS).some(({ resource }) => text.includes(`${resource}_`));
  return (line) => (hasLoss && REPEATS_LOSS.test(line.text)) || repeatsTimeout(line);
}

/** Their number, and one of each kind, errors first. Without `quote` they are only counted. */
export function unrecognisedLines(
  facts: LogFacts,
  events: readonly StoryEvent[],
  quote: Quote | null,
  explained: ReadonlySet<Source>,
): Statement[] {
  const isEcho = echoTest(events);
  const lines = facts.unrecognised.filter(
    (line) => !ROUTINE.test(line.text) && !NOISE.test(line.text) && !isEcho(line) && !explained.has(line),
  );
  if (lines.length === 0) return [];
  const total = statement(({ t }) => t.unrecognised(lines.length), lines);
  if (!quote) return [total];
  const examples = [...Map.groupBy(lines, ({ text }) => withoutNumbers(text).slice(0, 60)).values()]
    .sort(([a], [b]) => Number(b?.level === 'error') - Number(a?.level === 'error'))
    .filter(([line], at) => at < SHOWN_MAX || isFatal(line.text))
    .map((same) => counted(same, () => shortened(quote(withDaemon(same[0] as LogLine)))));
  return [total, ...examples.sort(byTime)];
}
