/** Outages in words. Bounds are rounded outwards, and a figure is "about" only if they are within two seconds of it. */

import { type Bounds, NEVER } from '../evidence/source';
import { storyMessages } from '../story/messages';
import type { Outage } from './outage';
import { type Statement, statement, type Words } from './statement';

const EXACT_MS = 2_000;

export const maxMsOf = ({ from, to }: Pick<Outage, 'from' | 'to'>): number => to.latest - from.earliest;

function durationOf(outage: Outage, { t, language }: Words): string {
  const text = (ms: number, round: (seconds: number) => number) => storyMessages[language].duration(round(ms / 1000));
  const [least, most] = [outage.minMs, maxMsOf(outage)];
  if (most === NEVER) return least < 1_000 ? '' : t.atLeast(text(least, Math.floor));
  if (least < 1_000) return t.atMost(text(most, Math.ceil));
  return most - least <= EXACT_MS
    ? t.about(text((least + most) / 2, Math.round))
    : t.range(text(least, Math.floor), text(most, Math.ceil));
}

function sentenceOf(same: readonly Outage[], words: Words, clock: (time: number) => string): string {
  const { t, list, nodes } = words;
  const outage = same[0] as Outage;
  const { from, to, minMs, cause, before, role } = outage;
  const subject = t.subject(list(same.map(({ resource }) => resource)), same.length > 1, role === 'promoted');
  const at = (time: number) => (Number.isFinite(time) ? clock(time) : '');
  const moment = ({ earliest, latest }: Bounds) =>
    latest - earliest <= EXACT_MS ? clock((earliest + latest) / 2) : t.moment(at(earliest), clock(latest));
  const duration = durationOf(outage, words);
  if (minMs === 0 || (duration === '' && to.latest < NEVER)) {
    const span = t.possible(minMs > 0 ? subject.was : subject.mayHave, duration, at(from.earliest), at(to.latest));
    const possible = to.latest < NEVER || outage.isEndInDoubt ? span : `${span} ${t.notBack}`;
    if (Number.isFinite(from.earliest)) return possible;
    const noticed = t.noticed[cause === 'node' || cause === 'failure' ? cause : 'other'](
      clock(outage.goneBy ?? outage.time),
    );
    return `${possible} ${noticed}`;
  }
  if (to.latest === NEVER)
    return t[outage.isOngoing ? 'ongoing' : 'unfinished'](subject.was, moment(from), clock(to.earliest), duration);
  const sentence = t.outage(subject.was, duration, moment(from), moment(to));
  if (from.latest - from.earliest <= EXACT_MS || before === null) return sentence;
  // These sentences explain the upper bound, so they need one.
  if (maxMsOf(outage) < NEVER) {
    if (outage.killedUnit) return `${sentence} ${t.ifKilled(outage.killedUnit)}`;
    if (cause === 'node') return `${sentence} ${t.ifSilent(nodes([before]))}`;
    if (cause === 'operation' || cause === 'failed-stop') return `${sentence} ${t.fromStop}`;
  }
  return cause === 'failure' ? `${sentence} ${t.untilMonitor}` : sentence;
}

/** The longest first. Resources whose outages read alike share a sentence. */
export function outageStatements(outages: readonly Outage[], clock: (time: number) => string): Statement[] {
  const wording = (outage: Outage) =>
    statement((words) => sentenceOf([{ ...outage, resource: '' }], words, clock)).text.en;
  const longestFirst = outages.toSorted(
    (a, b) => Number(b.to.latest === NEVER) - Number(a.to.latest === NEVER) || b.minMs - a.minMs,
  );
  return [...Map.groupBy(longestFirst, wording).values()].map((same) =>
    statement(
      (words) => sentenceOf(same, words, clock),
      same.flatMap(({ sources }) => sources),
    ),
  );
}
