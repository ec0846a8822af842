/** The state when the files end, and what is still wrong then. */

import { NEVER, type Source } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import { isAttempted, ofKind, type StoryEvent } from '../story/events';
import { causedBy, nodeInMode } from './causes';
import type { ClusterState } from './cluster-state';
import { unreadFate } from './doubts';
import { stillGone } from './member-lists';
import type { Availability } from './outages';
import { type Statement, statement } from './statement';

export interface FinalState {
  readonly end: Statement[];
  readonly wrong: Statement[];
}

type Place = Pick<Availability['places'][number], 'resource' | 'role' | 'node' | 'sources'>;

/** Resources that are on the same nodes share a sentence. */
function placements(places: readonly Place[], isCurrent = true): Statement[] {
  const promoted = new Set(
    places.filter(({ role }) => role === 'promoted').map(({ resource, node }) => `${resource} ${node}`),
  );
  const shown = places.filter(
    ({ resource, node, role }) => role === 'promoted' || !promoted.has(`${resource} ${node}`),
  );
  const rows = [...Map.groupBy(shown, ({ resource, role }) => `${resource} ${role}`).values()].map((own) => ({
    ...(own[0] as Place),
    nodes: [...new Set(own.map(({ node }) => node))].sort(),
  }));
  return [...Map.groupBy(rows, ({ role, nodes }) => `${role} ${nodes}`).values()].map((same) => {
    const { role, nodes: where } = same[0] as (typeof rows)[number];
    const names = same.map(({ resource }) => resource);
    return statement(
      ({ t, list, nodes }) =>
        (isCurrent ? t : t.lastSeen)[role === 'promoted' ? 'promoted' : 'runs'](
          list(names),
          names.length > 1,
          nodes(where),
        ),
      same.flatMap(({ sources }) => sources),
    );
  });
}

/** From a CIB or from crm_mon. */
export function recordedState(state: ClusterState): FinalState {
  const { sources, nodes: all, resources, dc } = state;
  const isQuorate = state.isQuorate !== false;
  const say = (words: Parameters<typeof statement>[0]) => statement(words, sources);
  const linesOf = (named: readonly { readonly sources?: readonly Source[] }[]) =>
    named.flatMap((each) => each.sources ?? sources);
  const explained = (asWanted: boolean) =>
    state.explanations
      .filter(({ isDisabled }) => isDisabled === asWanted)
      .map(({ text }) => ({ text, time: null, sources }));
  if (state.isStarting) return { end: [], wrong: explained(false) };

  const online = all
    .filter(({ condition }) => condition !== 'offline' && condition !== 'unclean' && condition !== 'pending')
    .map(({ name }) => name);
  const unseen = all.map(({ name }) => name).filter((name) => !online.includes(name));
  const isPartial = !isQuorate && unseen.length > 0;
  const places = resources.flatMap((resource) =>
    resource.places.map(({ node, role }) => ({ resource: resource.id, node, role, sources: linesOf([resource]) })),
  );
  const end = [
    ...(isQuorate || dc === null ? [] : [say(({ t, nodes }) => t.seenBy(nodes([dc])))]),
    ...(online.length > 0
      ? [
          statement(
            ({ t, nodes }) => t.online(nodes(online), online.length > 1),
            linesOf(all.filter(({ name }) => online.includes(name))),
          ),
        ]
      : []),
    ...placements(places),
    ...explained(true),
  ];
  const having = (condition: string) => resources.filter((each) => each.condition === condition).map(({ id }) => id);
  const each = (
    names: readonly string[],
    words: 'blocked' | 'unmanaged' | 'stopped' | 'stoppedHere' | 'notPromoted',
  ) =>
    names.length > 0
      ? [
          statement(
            ({ t, list }) => t[words](list(names), names.length > 1),
            linesOf(resources.filter(({ id }) => names.includes(id))),
          ),
        ]
      : [];
  const withFailures = resources.filter(({ failedOn }) => failedOn.length > 0);
  const wrong = [
    ...(state.isInMaintenance
      ? [
          causedBy(
            'maintenance-mode',
            say(({ t }) => t.maintenance),
          ),
        ]
      : []),
    ...(isQuorate
      ? []
      : [
          causedBy(
            'no-quorum',
            say(({ t }) => t.noQuorum),
          ),
        ]),
    ...(isPartial ? [say(({ t, nodes }) => t.unseen(nodes(unseen)))] : []),
    ...all.flatMap(({ name, condition, sources: own = sources }) => {
      // The maintenance of the whole cluster extends to each node, and ends with another command.
      if (condition === 'online' || (condition === 'maintenance' && state.isInMaintenance)) return [];
      if (condition === 'standby' || condition === 'maintenance') return nodeInMode(condition, name, own);
      const told = statement(({ t, nodes }) => t.node[condition](nodes([name])), own);
      return condition === 'offline' ? causedBy('node-offline', told) : told;
    }),
    ...explained(false),
    ...each(having('stopped'), isPartial ? 'stoppedHere' : 'stopped'),
    ...having('unpromoted').flatMap((id) => each([id], 'notPromoted')),
    ...each(having('blocked'), 'blocked').map((told) => causedBy('blocked', told)),
    ...each(state.isInMaintenance ? [] : having('unmanaged'), 'unmanaged').map((told) => causedBy('unmanaged', told)),
    ...withFailures
      .filter(({ condition }) => condition === 'failed')
      .map((each) => statement(({ t, nodes }) => t.failed(each.id, nodes(each.failedOn)), linesOf([each]))),
    ...[...withFailures.filter(({ condition }) => condition !== 'failed'), ...(state.unlisted ?? [])].map(
      ({ id, failedOn, failureSources }) =>
        statement(
          ({ t, nodes }) => t.recordedFailure(id, nodes(failedOn)),
          failureSources?.length ? failureSources : sources,
        ),
    ),
  ];
  return { end, wrong };
}

/** Where the logs go on beyond the last CIB, or there is none. */
export function loggedState(events: readonly StoryEvent[], availability: Availability, facts: LogFacts): FinalState {
  const { outages, missing } = availability;
  // That a resource still runs is known only where its node's log or the DC's would have shown its end.
  const lastEvent = events.reduce(
    (last, event) => Math.max(last, event.time, ('doneAt' in event && event.doneAt) || 0),
    0,
  );
  const reachesEnd = (node = '') =>
    facts.isWhole(node) && (facts.coverage.get(node)?.watched.to ?? 0) >= lastEvent - 1_000;
  const threatened = new Set(
    events.flatMap((event) => {
      if (event.kind === 'fencing')
        return isAttempted(event) && event.doneAt === null && event.cleanAt === null ? event.node : [];
      return event.kind === 'action' && event.outcome === 'planned' && !event.isBlocked ? event.resources : [];
    }),
  );
  // A move shows that it has left a node, even if the line about its stop is missing.
  const hasLeft = ({ resource, node }: Place) => {
    const last = ofKind(events, 'action').findLast(
      ({ outcome, resources, from, to }) =>
        outcome === 'done' && resources.includes(resource) && (from === node || to === node),
    );
    return last !== undefined && last.to !== null && last.to !== node && !reachesEnd(node);
  };
  const places = availability.places.filter((place) => !hasLeft(place));
  const decider = facts.of('transition').at(-1)?.witness;
  // A DC that has lost a node, even as the minority, only remembers what ran there.
  const isInSight = (node: string) =>
    facts.of('peer').findLast((each) => each.witness === decider && each.node === node)?.isMember !== false;
  // Only the node's own log is sure to have the result of a stop.
  const wasToldToStop = (resource: string, node: string) =>
    facts
      .of('begin')
      .findLast(
        (each) => each.resource === resource && each.node === node && /^(start|stop|migrate_from)$/.test(each.task),
      )?.task === 'stop';
  // A node that has left or restarted since may have come back without it.
  const isOutdated = (node: string, sources: Place['sources']) => {
    const seen = Math.max(0, ...sources.map((source) => (typeof source === 'number' ? NEVER : source.time)));
    const restart = facts.of('start').findLast(({ witness }) => witness === node);
    const loss = reachesEnd(node)
      ? undefined
      : facts.of('peer').findLast((each) => each.witness === decider && each.node === node && !each.isMember);
    return Math.max(restart?.time ?? 0, loss?.time ?? 0) > seen;
  };
  const isCurrent = ({ resource, node, sources }: Place) =>
    !isOutdated(node, sources) &&
    !threatened.has(node) &&
    !gone.some(
      (event) => event.node === node && (!reachesEnd(node) || (event.kind === 'node' && event.change === 'left')),
    ) &&
    !threatened.has(resource) &&
    (reachesEnd(node) || (reachesEnd(decider) && isInSight(node) && !wasToldToStop(resource, node)));
  const credible = ofKind(events, 'node').filter(({ isMinorityView }) => !isMinorityView);
  const lastOf = (changes: readonly string[]) => [
    ...new Map(credible.filter(({ change }) => changes.includes(change)).map((event) => [event.node, event])).values(),
  ];
  const fenced = ofKind(events, 'fencing').filter(({ doneAt }) => doneAt !== null);
  const moves = [...credible.filter(({ change }) => ['lost', 'left', 'joined'].includes(change)), ...fenced].sort(
    (a, b) => a.time - b.time,
  );
  const gone = [...new Map(moves.map((event) => [event.node, event])).values()].filter(
    (event) => event.kind !== 'node' || event.change !== 'joined',
  );
  const open = outages.filter(({ isOngoing }) => isOngoing);
  const unknown = missing.filter(({ resource }) => !open.some((each) => each.resource === resource));
  const unfenced = [
    ...new Map(
      ofKind(events, 'fencing')
        .filter(isAttempted)
        .map((event) => [event.node, event]),
    ).values(),
  ].filter(({ doneAt, cleanAt, outcome }) => doneAt === null && (cleanAt === null || outcome === 'failed'));
  const quorum = new Map(
    ofKind(events, 'quorum').flatMap((event) => event.members.map((node) => [node, event] as const)),
  );
  const hasJoined = (node: string, time: number) =>
    credible.some((each) => each.node === node && each.change === 'joined' && each.time >= time);
  const without = [...quorum].filter(([node, { isQuorate, time }]) => !isQuorate && !hasJoined(node, time));
  const wrong = [
    ...(without.length > 0
      ? [
          statement(
            ({ t, nodes }) => t.lacksQuorum(nodes(without.map(([node]) => node))),
            without.flatMap(([, { sources }]) => sources),
          ),
        ]
      : []),
    ...open.map(({ resource, role, sources }) =>
      statement(({ t }) => (role === 'promoted' ? t.notPromoted(resource) : t.stopped(resource, false)), sources),
    ),
    ...[...Map.groupBy(unknown, ({ role }) => role)].map(([role, own]) =>
      statement(
        ({ t, list }) => t.unknown(list(own.map(({ resource }) => resource)), own.length > 1, role === 'promoted'),
        own.flatMap(({ sources }) => sources),
      ),
    ),
    ...unfenced.map(
      ({ node, time, sources, outcome, devices }) =>
        unreadFate(facts, node, time, /was (?:terminated|fenced)|: OK\b/) ??
        statement(
          ({ t, nodes }) =>
            t[
              outcome === 'unconfirmed' && devices.some(({ hasSucceeded }) => hasSucceeded)
                ? 'notConfirmed'
                : 'notFenced'
            ](nodes([node])),
          sources,
        ),
    ),
    ...gone.flatMap((event) => stillGone(event, facts)),
    ...(['standby', 'maintenance'] as const).flatMap((mode) =>
      lastOf([mode, `un${mode}`])
        .filter(({ change }) => change === mode)
        .map(({ node, sources }) => nodeInMode(mode, node, sources)),
    ),
  ];
  return {
    end: [
      ...placements(places.filter(isCurrent)),
      ...placements(
        places.filter((place) => !isCurrent(place)),
        false,
      ),
    ],
    wrong,
  };
}
