/** The few sentences that a story leads with, and its events by topic. */

import type { Translated } from '../../format/schema';
import { groupBy } from '../group';
import type { StoryEvent } from './events';
import { headlineOf, type Span } from './headline';
import { inBoth, storyMessages } from './messages';

export type Topic = keyof typeof storyMessages.en.topic;

export type ToldEvent = StoryEvent & {
  /** The index of the step that shows it. */
  readonly step: number;
  readonly text: Translated;
  readonly isTrouble: boolean;
};

export interface SummaryLine {
  /** The first of the events that read alike. */
  readonly event: ToldEvent;
  readonly count: number;
}

export interface Summary {
  readonly headline: readonly Translated[];
  /** Where to begin reading; null if nothing went wrong. */
  readonly turningPoint: ToldEvent | null;
  readonly topics: readonly {
    readonly topic: Topic;
    readonly title: Translated;
    readonly lines: readonly SummaryLine[];
    /** Lines that were left out, as they are far from the turning point. */
    readonly omitted: number;
  }[];
}

const LINES_PER_TOPIC = 4;

function topicOf(event: StoryEvent): Topic {
  if (event.kind === 'fencing' || event.kind === 'configuration') return event.kind;
  if (event.kind === 'node' || event.kind === 'quorum') return 'nodes';
  return event.kind === 'action' || (event.kind === 'resource' && event.why) ? 'resources' : 'failures';
}

function linesOf(events: readonly ToldEvent[]): SummaryLine[] {
  return [...groupBy(events, ({ text }) => text.en).values()].flatMap((same) =>
    same[0] ? [{ event: same[0], count: same.length }] : [],
  );
}

/** `idle` are the sentences about the resources that don't run at the end. */
export function summaryOf(
  events: readonly ToldEvent[],
  idle: readonly Translated[],
  span: Span,
  hasStatus: boolean,
): Summary {
  const { leading, gravest } = headlineOf(events, span);
  const calm = gravest ? [] : [inBoth((language) => storyMessages[language][hasStatus ? 'calm' : 'unknown'])];
  const sentences = [...calm, ...leading.map(({ text }) => text), ...idle.slice(0, 1)];
  const headline = [...new Map(sentences.map((text) => [text.en, text])).values()];
  const centre = gravest?.time ?? events.at(-1)?.time ?? 0;
  const isSetUp = (event: ToldEvent) =>
    gravest && event.time < centre && event.kind === 'action' && event.verb === 'Start';
  const byTopic = groupBy(events, topicOf);
  const topics = (Object.keys(storyMessages.en.topic) as Topic[]).flatMap((topic) => {
    const all = linesOf(byTopic.get(topic) ?? []);
    // What came after the trouble, such as its cure, tells more than what came as long before it.
    const distance = ({ event: { time } }: SummaryLine) => (time < centre ? 4 * (centre - time) : time - centre);
    const near = new Set(
      all
        .filter(({ event }) => !isSetUp(event))
        .sort((a, b) => distance(a) - distance(b))
        .slice(0, LINES_PER_TOPIC),
    );
    const title = inBoth((language) => storyMessages[language].topic[topic]);
    return all.length > 0
      ? [{ topic, title, lines: all.filter((line) => near.has(line)), omitted: all.length - near.size }]
      : [];
  });
  return { headline, turningPoint: gravest, topics };
}
