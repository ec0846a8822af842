/** Statuses that disagree, in words. */

import { baseName } from '../../machine/files';
import { storyMessages } from '../story/messages';
import { causedBy } from './causes';
import type { ClusterState, ResourceState } from './cluster-state';
import { type FinalState, recordedState } from './final-state';
import { type Statement, statement, type Words } from './statement';
import { viewMessages } from './view-messages';
import { type Disagreement, isProvenSplit, membersOf, type View } from './views';

const sourcesOf = (views: readonly View[]) => views.flatMap(({ state }) => state.sources);

/** A report has a file of the same name for each node, and then only the paths differ. */
function placeOf({ viewer, state }: View, views: readonly View[]): string {
  const [source] = state.sources;
  if (typeof source !== 'object') return viewer;

  const name = baseName(source.file);
  const isAmbiguous = sourcesOf(views).some(
    (other) => typeof other === 'object' && other.file !== source.file && baseName(other.file) === name,
  );
  const file = isAmbiguous ? source.file : name;

  return source.line > 0 ? `${file}:${source.line}` : file;
}

const namesOf = (named: readonly View[], { views, isAnonymous }: Disagreement, { list, nodes }: Words) =>
  isAnonymous ? list(named.map((view) => placeOf(view, views))) : nodes(named.map(({ viewer }) => viewer));

/** Guest and remote nodes are not in corosync's membership. */
const clusterNodesOf = (state: ClusterState) =>
  membersOf({ ...state, nodes: state.nodes.filter(({ isRemote }) => !isRemote) });

const areStrangers = (views: readonly View[]) =>
  views.every((view) =>
    views.every((other) => other === view || !view.state.nodes.some(({ name }) => name === other.viewer)),
  );

/** What belongs on one node, and is active in several partitions. */
function doubledIn({ views, difference }: Disagreement) {
  // Within one partition, it has only moved.
  if (difference === 'state') return [];

  const places = views.flatMap(({ state }) =>
    state.resources.flatMap(({ id, bundle, places: own, mayRunTwice, hasAddress }) =>
      own
        .filter(({ role }) => role === 'promoted' || !mayRunTwice)
        .map(({ node, role }) => ({
          // A bundle's replicas have names of their own, but are promoted like the instances of one clone.
          id: role === 'promoted' ? (bundle ?? id) : id,
          state,
          node,
          role,
          mayBeClone: role === 'running' && (mayRunTwice === null || (bundle !== undefined && !hasAddress)),
          isReplica: bundle !== undefined,
        })),
    ),
  );

  // Instances that one status shows together were promoted by one cluster, as Galera's are.
  const arePromotedTogether = (same: typeof places) =>
    views.some(({ state }) =>
      same.every(
        ({ node, role }) => role === 'promoted' && same.some((seen) => seen.state === state && seen.node === node),
      ),
    );

  return [...Map.groupBy(places, ({ id, role }) => `${id} ${role}`).values()]
    .filter((same) => same.some(({ state }) => state !== same[0].state) && !arePromotedTogether(same))
    .map((same) => ({
      ...same[0],
      mayBeClone: same.every(({ mayBeClone }) => mayBeClone),
      where: [...new Set(same.map(({ node }) => node))].sort(),
    }))
    .filter(({ where }) => where.length > 1);
}

function disagreementStatements(disagreement: Disagreement, isPast: boolean): Statement[] {
  const { views, apartMs, difference } = disagreement;
  const areSeparate = difference === 'partitions';
  const sources = sourcesOf(views);

  const opening = statement((words) => {
    const { language } = words;
    const t = viewMessages[language];
    const viewers = namesOf(views, disagreement, words);
    const finding = isPast ? t.pastPartitions : t.difference[difference];
    if (apartMs === null) return t.undated(viewers, finding);
    if (apartMs === 0) return t.together(viewers, finding);
    return t.apart(viewers, storyMessages[language].duration(apartMs / 1000), finding);
  }, sources);

  const dating = isPast ? [statement(({ language }) => viewMessages[language].superseded, sources)] : [];

  const partitions = views
    .filter(({ state }) => difference !== 'state' && clusterNodesOf(state).length > 0)
    .map((view) =>
      statement((words) => {
        const t = viewMessages[words.language];
        const members = words.nodes(clusterNodesOf(view.state));
        if (areSeparate) return t.partition(members, view.state.isQuorate, isPast);
        return t.members(namesOf([view], disagreement, words), members);
      }, view.state.sources),
    );
  // Separate clusters may use the same names for their resources.
  if (areStrangers(views))
    return [opening, ...dating, ...partitions, statement(({ language }) => viewMessages[language].strangers, sources)];

  const alike = Map.groupBy(
    doubledIn(disagreement),
    ({ role, where, mayBeClone, isReplica }) => `${role} ${where} ${mayBeClone} ${mayBeClone && isReplica}`,
  );
  const doubled = [...alike.values()].map((same) => {
    const [{ role, where, mayBeClone, isReplica }] = same;
    const told = statement(({ language, nodes, list }) => {
      const t = viewMessages[language];
      const seen = t[role === 'promoted' ? 'promotedTwice' : 'doubled'](list(same.map(({ id }) => id)), nodes(where));
      if (mayBeClone) return `${seen} ${isReplica ? t.unlessIndependent : t.unlessCloned}`;
      if (isPast) return `${seen} ${isProvenSplit(disagreement) ? t.pastSplitBrain : t.possiblePastSplitBrain}`;
      return `${seen} ${isProvenSplit(disagreement) ? t.splitBrain : t.possibleSplitBrain}`;
    }, sources);
    return mayBeClone || !areSeparate ? told : causedBy('active-twice', told);
  });
  return [opening, ...dating, ...partitions, ...doubled];
}

/** A split is past once later statuses have replaced all of its views, or one of them shows its sides together. */
export function viewStatements(disagreements: readonly Disagreement[]): Statement[] {
  const standing = disagreements.flatMap(({ isCurrent, views }) => (isCurrent ? views.map(({ state }) => state) : []));
  const isReunited = (views: readonly View[]) =>
    standing.some((state) => views.every(({ viewer }) => membersOf(state).includes(viewer)));
  const isPast = ({ difference, views, isCurrent }: Disagreement) =>
    difference === 'partitions' &&
    !isCurrent &&
    (isReunited(views) || !views.some(({ state }) => standing.includes(state)));

  return disagreements.flatMap((each) => disagreementStatements(each, isPast(each)));
}

/** The end of a split doesn't repair what both sides wrote. */
export function possibleDamage(disagreement: Disagreement): Statement[] {
  const { views } = disagreement;
  const names = [...new Set(doubledIn(disagreement).flatMap(({ id, mayBeClone }) => (mayBeClone ? [] : id)))];
  if (names.length === 0 || !isProvenSplit(disagreement) || areStrangers(views)) return [];

  return [statement(({ language, list }) => viewMessages[language].possibleDamage(list(names)), sourcesOf(views))];
}

/** As with a clone, a side that runs some of a bundle doesn't lack the replicas that run on another side. */
function withoutForeignReplicas({ resources }: ClusterState, views: readonly View[]): ResourceState[] {
  const active = views.flatMap(({ state }) => state.resources.filter(({ places }) => places.length > 0));
  const isForeign = ({ id, bundle, condition, failedOn }: ResourceState) =>
    bundle !== undefined &&
    condition === 'stopped' &&
    failedOn.length === 0 &&
    active.some((other) => other.id === id) &&
    resources.some((other) => other.bundle === bundle && other.places.length > 0);

  return resources.filter((resource) => !isForeign(resource));
}

/** No view counts for more than another, so each sentence says whose it is. */
export function viewedState(disagreement: Disagreement): FinalState {
  const { difference, isAnonymous } = disagreement;
  const views = disagreement.latestViews ?? disagreement.views;
  const members = views.flatMap(({ state }) => membersOf(state));
  const told = (part: keyof FinalState) =>
    views.flatMap((view) => {
      const { state } = view;
      // A node that is online in its own view is only out of sight.
      const nodes = state.nodes.filter(({ name, condition }) => condition !== 'offline' || !members.includes(name));
      const resources = difference === 'state' ? state.resources : withoutForeignReplicas(state, views);

      return recordedState({ ...state, nodes, resources, dc: null })[part].map((seen) => ({
        ...seen,
        text: statement((words) => {
          const attribute = viewMessages[words.language][isAnonymous ? 'accordingTo' : 'seenFrom'];
          return attribute(namesOf([view], disagreement, words), seen.text[words.language]);
        }).text,
      }));
    });

  const isDoubled = !areStrangers(views) && doubledIn(disagreement).some(({ mayBeClone }) => !mayBeClone);
  const separate = statement((words) => {
    const t = viewMessages[words.language];
    if (difference === 'state') return t.unordered;

    const sentences = isProvenSplit(disagreement)
      ? [t.separate(words.nodes(views.map(({ viewer }) => viewer))), isDoubled && t.stopOneSide]
      : [t.possiblySeparate, isDoubled && t.checkBothSides];
    return sentences.filter(Boolean).join(' ');
  }, sourcesOf(views));

  return { end: told('end'), wrong: [separate, ...told('wrong')] };
}
