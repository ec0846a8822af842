/** Where the time of an outage went: noticing, waiting, fencing, stopping and starting. */

import type { Run } from '../evidence/run';
import { between, byTime, NEVER, type Source } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import { ofKind } from '../story/events';
import { storyMessages } from '../story/messages';
import type { Episode } from './episodes';
import { type Statement, statement, type Words } from './statement';

/** Anything shorter is lost in stamps of whole seconds. */
const PART_MIN_MS = 2_000;
const PARTS_MAX = 8;

interface Part {
  readonly time: number;
  readonly ms: number;
  readonly sources: readonly Source[];
  say(words: Words, duration: string): string;
}

/** The longest parts whose beginning and end are both logged, in the order of time. They may overlap. */
export function durationsOf(
  { outages, cause, events, time: from }: Episode,
  runs: readonly Run[],
  facts: LogFacts,
): Statement[] {
  const all = cause ? [cause, ...events] : events;
  const noticing = ofKind(all, 'node').flatMap(({ node, time, silentAt, isMinorityView, sources }): Part[] =>
    silentAt === undefined || isMinorityView
      ? []
      : [
          {
            time: silentAt,
            ms: time - silentAt,
            sources,
            say: ({ t, nodes }, took) => t.part.noticing(nodes([node]), took),
          },
        ],
  );
  const fencing = ofKind(all, 'fencing').flatMap(({ node, time, doneAt, sources }): Part[] => {
    const delays = between(facts.of('fence-delay'), time - 1_000, doneAt ?? time + PART_MIN_MS).filter(
      (each) => each.node === node || each.node === '',
    );
    const isRequested = between(facts.of('fence-request', 'unclean'), time - PART_MIN_MS, time + PART_MIN_MS).some(
      (each) => each.node === node,
    );
    return [
      {
        time,
        ms: isRequested ? (doneAt ?? time) - time : 0,
        sources,
        say: ({ t, nodes }, took) => t.part.fencing(nodes([node]), took),
      },
      ...delays.map(
        ({ time: at, ms, source }): Part => ({
          time: at,
          ms,
          sources: [source],
          say: ({ t, nodes }, took) => t.part.delay(nodes([node]), took),
        }),
      ),
    ];
  });
  const affected = new Set(outages.map(({ resource }) => resource));
  const until = outages.reduce(
    (last, { to }) => Math.max(last, to.latest < NEVER ? to.latest : 0),
    all.at(-1)?.time ?? from,
  );
  const operations = between(runs, from, until).flatMap(
    ({ resource, node, task, began, time, ended, tookMs, sources }): Part[] => {
      const isTimed = tookMs !== null || ended.latest - ended.earliest < 1_000;
      if (began === null || !isTimed || !affected.has(resource) || !/^(start|stop|promote|demote)$/.test(task))
        return [];
      const ms = typeof sources[0] === 'object' && ended.latest - ended.earliest < 1_000 ? time - began : (tookMs ?? 0);
      return [
        {
          time: began,
          ms,
          sources,
          say: ({ t, nodes }, took) => t.part.operation(task, resource, nodes([node]), took),
        },
      ];
    },
  );
  return [...noticing, ...fencing, ...operations]
    .filter(({ ms }) => ms >= PART_MIN_MS)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, PARTS_MAX)
    .sort(byTime)
    .map(({ time, ms, sources, say }) => ({
      ...statement((words) => say(words, storyMessages[words.language].duration(Math.round(ms / 1000))), sources),
      time,
    }));
}
