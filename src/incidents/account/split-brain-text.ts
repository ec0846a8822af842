/** Split brains in words. */

import { ofKind, type StoryEvent } from '../story/events';
import { storyMessages } from '../story/messages';
import { causedBy } from './causes';
import type { SplitBrain } from './split-brains';
import { type Statement, statement } from './statement';
import { viewMessages } from './view-messages';

export function splitBrainStatement(split: SplitBrain, clock: (time: number) => string): Statement {
  const { loss, start, finding, isProven, mayBeCloned, minMs, sources } = split;
  const seconds = Math.floor(minMs / 1000);
  const isPromotion = start.task === 'promote';

  const told = statement(({ t, language, nodes }) => {
    const opening = t.splitBrain[isPromotion ? 'promoted' : 'started'];
    const started = opening(start.resource, nodes([start.node]), clock(start.time), nodes([loss.node]));
    if (!isProven) return `${started} ${t.splitBrain[isPromotion ? 'possiblyPromoted' : 'possible']}`;

    const duration = seconds > 0 ? t.atLeast(storyMessages[language].duration(seconds)) : '';
    if (finding) return `${started} ${t.splitBrain.proven(duration, clock(finding.time))}`;

    return `${started} ${t.splitBrain[mayBeCloned ? 'unlessCloned' : 'unnoticed'](duration, isPromotion)}`;
  }, sources);
  return isProven && mayBeCloned ? told : causedBy('active-twice', told);
}

/** What is left of split brains. `isFromLogs`: no later status shows where the resources run. */
export function splitBrainRemains(splits: readonly SplitBrain[], isFromLogs: boolean): Statement[] {
  const namesOf = (some: readonly SplitBrain[]) => [...new Set(some.map(({ start }) => start.resource))];
  const sourcesOf = (some: readonly SplitBrain[]) => some.flatMap(({ sources }) => sources);
  const pairOf = ({ loss, start }: SplitBrain) => [loss.node, start.node].sort();

  const ongoing = splits.filter(({ isOngoing }) => isOngoing && isFromLogs);
  const unended = [...Map.groupBy(ongoing, (split) => pairOf(split).join()).values()].map((same) =>
    statement(
      ({ t, language, list, nodes }) =>
        `${t.splitBrain.ongoing(list(namesOf(same)), nodes(pairOf(same[0])))} ${viewMessages[language].checkBothSides}`,
      sourcesOf(same),
    ),
  );

  const certain = splits.filter(({ isProven, mayBeCloned }) => isProven && !mayBeCloned);
  if (certain.length === 0) return unended;

  return [
    ...unended,
    statement(
      ({ language, list }) => viewMessages[language].possibleDamage(list(namesOf(certain))),
      sourcesOf(certain),
    ),
  ];
}

/** The recovery ends a split brain, but not what allowed it. */
export function missingFencing(splits: readonly SplitBrain[], events: readonly StoryEvent[]): Statement[] {
  const last = splits.at(-1);
  if (!last) return [];

  const { loss, start } = last;
  const fencing = ofKind(events, 'fencing');
  const refuted = fencing
    .filter(({ outcome, node }) => outcome === 'refuted' && node === loss.node)
    .find(({ doneAt }) => doneAt !== null && doneAt >= loss.time && doneAt <= start.time);
  if (refuted) return [statement(({ t, nodes }) => t.splitBrain.refuted(nodes([loss.node])), refuted.sources)];
  if (fencing.some(({ outcome, time }) => outcome === 'done' && time > start.time)) return [];

  return [statement(({ t, nodes }) => t.splitBrain.unfenced(nodes([loss.node])), [...loss.sources, ...start.sources])];
}
