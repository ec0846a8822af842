/** The events by topic, cut to those near the turning point. */

import { inBoth, type Translated } from '../../text/translated';
import type { Citation } from '../account/citations';
import type { StoryEvent } from './events';
import { storyMessages } from './messages';

type WithoutSources<Event> = Event extends StoryEvent ? Omit<Event, 'sources'> : never;

export type ToldEvent = WithoutSources<StoryEvent> & {
  /** The index of the step that shows it, or of the last one before it; 0 if there are none. */
  readonly step: number;
  readonly text: Translated;
  readonly isTrouble: boolean;
  readonly evidence: readonly Citation[];
};

export interface TopicLine {
  /** The first of the events that read alike. */
  readonly event: ToldEvent;
  readonly count: number;
}

export interface Topic {
  readonly topic: keyof typeof storyMessages.en.topic;
  readonly title: Translated;
  readonly lines: readonly TopicLine[];
  /** Lines that were left out, as they are far from the turning point. */
  readonly omitted: number;
}

const LINES_PER_TOPIC = 4;

function topicOf(event: ToldEvent): Topic['topic'] {
  if (event.kind === 'fencing' || event.kind === 'configuration') return event.kind;
  if (event.kind === 'action' || (event.kind === 'resource' && event.why)) return 'resources';
  return event.kind === 'failure' || event.kind === 'resource' || event.kind === 'daemon' ? 'failures' : 'nodes';
}

function linesOf(events: readonly ToldEvent[]): TopicLine[] {
  return [...Map.groupBy(events, ({ text }) => text.en).values()].flatMap((same) =>
    same[0] ? [{ event: same[0], count: same.length }] : [],
  );
}

export function topicsOf(events: readonly ToldEvent[], turningPoint: ToldEvent | null): Topic[] {
  const centre = turningPoint?.time ?? events.at(-1)?.time ?? 0;
  const isSetUp = (event: ToldEvent) =>
    turningPoint && event.time < centre && event.kind === 'action' && event.verb === 'Start';
  const byTopic = Map.groupBy(events, topicOf);
  return (Object.keys(storyMessages.en.topic) as Topic['topic'][]).flatMap((topic) => {
    const all = linesOf(byTopic.get(topic) ?? []);
    // What came after the trouble, such as its cure, tells more than what came as long before it.
    const distance = ({ event: { time } }: TopicLine) => (time < centre ? 4 * (centre - time) : time - centre);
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
}
