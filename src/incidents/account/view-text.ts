/** Statuses that disagree, in words. */

import { groupBy } from '../../kernel/group';
import { storyMessages } from '../story/messages';
import { causedBy } from './causes';
import { type FinalState, recordedState } from './final-state';
import { type Statement, statement } from './statement';
import { viewMessages } from './view-messages';
import { type Disagreement, membersOf, type View } from './views';

/** A resource can hardly move between two partitions in less. */
const SAME_MOMENT_MS = 30_000;

const sourcesOf = (views: readonly View[]) => views.flatMap(({ state }) => state.sources);
const viewersOf = (views: readonly View[]) => views.map(({ viewer }) => viewer);

const areStrangers = (views: readonly View[]) =>
  views.every(({ viewer, state }) =>
    views.every((other) => other.viewer === viewer || !state.nodes.some(({ name }) => name === other.viewer)),
  );

/** What belongs on one node, and is active in several partitions. */
function doubledIn(views: readonly View[]) {
  const places = views.flatMap(({ viewer, state }) =>
    state.resources.flatMap(({ id, places: own, mayRunTwice }) =>
      own
        .filter(({ role }) => role === 'promoted' || !mayRunTwice)
        .map(({ node, role }) => ({ id, viewer, node, role, mayBeClone: role === 'running' && mayRunTwice === null })),
    ),
  );

  return [...groupBy(places, ({ id, role }) => `${id} ${role}`).values()]
    .filter((same) => same.some(({ viewer }) => viewer !== same[0].viewer))
    .map((same) => ({
      ...same[0],
      mayBeClone: same.every(({ mayBeClone }) => mayBeClone),
      where: [...new Set(same.map(({ node }) => node))].sort(),
    }))
    .filter(({ where }) => where.length > 1);
}

export function disagreementStatements({ views, apartMs }: Disagreement): Statement[] {
  const sources = sourcesOf(views);
  const isSameMoment = apartMs !== null && apartMs <= SAME_MOMENT_MS;

  const opening = statement(({ language, nodes }) => {
    const t = viewMessages[language];
    const viewers = nodes(viewersOf(views));
    if (apartMs === null) return t.undated(viewers);
    return apartMs === 0 ? t.together(viewers) : t.apart(viewers, storyMessages[language].duration(apartMs / 1000));
  }, sources);

  const partitions = views
    .filter(({ state }) => membersOf(state).length > 0)
    .map(({ state }) =>
      statement(
        ({ language, nodes }) => viewMessages[language].partition(nodes(membersOf(state)), state.isQuorate),
        state.sources,
      ),
    );
  // Separate clusters may use the same names for their resources.
  if (areStrangers(views))
    return [opening, ...partitions, statement(({ language }) => viewMessages[language].strangers, sources)];

  const alike = groupBy(doubledIn(views), ({ role, where, mayBeClone }) => `${role} ${where} ${mayBeClone}`);
  const doubled = [...alike.values()].map((same) => {
    const [{ role, where, mayBeClone }] = same;
    const told = statement(({ language, nodes, list }) => {
      const t = viewMessages[language];
      const seen = t[role === 'promoted' ? 'promotedTwice' : 'doubled'](list(same.map(({ id }) => id)), nodes(where));
      if (mayBeClone) return `${seen} ${t.unlessCloned}`;
      return `${seen} ${isSameMoment ? t.splitBrain : t.possibleSplitBrain}`;
    }, sources);
    return mayBeClone ? told : causedBy('active-twice', told);
  });
  return [opening, ...partitions, ...doubled];
}

/** No view counts for more than another, so each sentence says whose it is. */
export function viewedState({ views }: Disagreement): FinalState {
  const members = views.flatMap(({ state }) => membersOf(state));
  const told = (part: keyof FinalState) =>
    views.flatMap(({ viewer, state }) => {
      // A node that is online in its own view is only out of sight.
      const nodes = state.nodes.filter(({ name, condition }) => condition !== 'offline' || !members.includes(name));

      return recordedState({ ...state, nodes, dc: null })[part].map((seen) => ({
        ...seen,
        text: statement((words) =>
          viewMessages[words.language].seenFrom(words.nodes([viewer]), seen.text[words.language]),
        ).text,
      }));
    });

  const isDoubled = !areStrangers(views) && doubledIn(views).some(({ mayBeClone }) => !mayBeClone);
  const separate = statement(({ language, nodes }) => {
    const t = viewMessages[language];
    return [t.separate(nodes(viewersOf(views))), ...(isDoubled ? [t.stopOneSide] : [])].join(' ');
  }, sourcesOf(views));

  return { end: told('end'), wrong: [separate, ...told('wrong')] };
}
