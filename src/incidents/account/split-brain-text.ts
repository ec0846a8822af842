/** Split brains in words. */

import { ofKind, type StoryEvent } from '../story/events';
import { storyMessages } from '../story/messages';
import { causedBy } from './causes';
import type { SplitBrain } from './split-brains';
import { type Statement, statement } from './statement';

export function splitBrainStatement(split: SplitBrain, clock: (time: number) => string): Statement {
  const { loss, start, finding, minMs, sources } = split;
  const seconds = Math.floor(minMs / 1000);

  const told = statement(({ t, language, nodes }) => {
    const lost = nodes([loss.node]);
    const started = t.splitBrain.started(start.resource, nodes([start.node]), clock(start.time), lost);
    if (seconds === 0) return `${started} ${t.splitBrain.possible}`;

    const duration = t.atLeast(storyMessages[language].duration(seconds));
    return `${started} ${t.splitBrain.proven(duration, clock(finding.time))}`;
  }, sources);
  return causedBy('active-twice', told);
}

/** The recovery ends a split brain, but not what allowed it. */
export function missingFencing(splits: readonly SplitBrain[], events: readonly StoryEvent[]): Statement[] {
  const last = splits.at(-1);
  if (!last) return [];

  const { loss, start } = last;
  if (ofKind(events, 'fencing').some(({ outcome, time }) => outcome === 'done' && time > start.time)) return [];

  return [statement(({ t, nodes }) => t.splitBrain.unfenced(nodes([loss.node])), [...loss.sources, ...start.sources])];
}
