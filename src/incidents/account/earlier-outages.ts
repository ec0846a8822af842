/** What is down in pasted statuses that a later one replaces. */

import { groupBy } from '../../kernel/group';
import type { MonitorStatus } from '../files/crm-mon';
import { say } from '../pasted/messages';
import { type ClusterState, isDown, type ResourceState } from './cluster-state';
import type { Statement } from './statement';
import { type Disagreement, inOrder } from './views';

function lackOf(resource: ResourceState): 'wasDown' | 'wasUnpromoted' | null {
  if (isDown(resource)) return 'wasDown';

  return resource.condition === 'unpromoted' ? 'wasUnpromoted' : null;
}

function haveSamePlace({ sources: [one] }: ClusterState, { sources: [other] }: ClusterState): boolean {
  return typeof one === 'object' && typeof other === 'object' && one.file === other.file && one.line === other.line;
}

/** What one side of a split lacks may run on the other. */
function runsInAnotherView(resource: ResourceState, state: ClusterState, disagreements: readonly Disagreement[]) {
  return disagreements
    .filter(({ views }) => views.some((view) => view.state === state))
    .flatMap(({ views }) => views.flatMap((view) => view.state.resources))
    .some((other) => other.id === resource.id && other.places.length > 0 && lackOf(other) !== lackOf(resource));
}

/** What the `last` status shows as down, after what only those before it do. `statuses` are single ones. */
export function withEarlierOutages(
  last: MonitorStatus,
  statuses: readonly MonitorStatus[],
  disagreements: readonly Disagreement[],
): readonly Statement[] {
  const down = last.pasted?.down ?? [];
  // A few lines without a node list may be quoted from any time.
  const states = inOrder(statuses.filter(({ pasted }) => pasted?.listsAllNodes)).map(({ state }) => state);
  const lastAt = states.findIndex((state) => haveSamePlace(state, last.state));
  const lasting = last.state.resources.filter(lackOf);

  const outages = states.slice(0, Math.max(0, lastAt)).flatMap((state) =>
    state.resources.flatMap((resource) => {
      const lack = lackOf(resource);
      const lasts = lasting.some((each) => each.id === resource.id && lackOf(each) === lack);

      return lack && !lasts && !runsInAnotherView(resource, state, disagreements)
        ? { id: resource.id, lack, state }
        : [];
    }),
  );
  if (outages.length === 0) return down;

  // A recording of `watch` shows the same outage many times.
  const firsts = [...groupBy(outages, ({ id, lack }) => `${id} ${lack}`).values()].map(([first]) => first);
  const earlier = [...groupBy(firsts, ({ state, lack }) => `${states.indexOf(state)} ${lack}`).values()].map((same) => {
    const [{ lack, state }] = same;
    const names = same.map(({ id }) => id).join(', ');
    const text = say((t) => (state.isQuorate === false ? `${t[lack](names)} ${t.hadNoQuorum}` : t[lack](names)));

    return { text, time: null, sources: state.sources };
  });
  const atEnd = lasting.length > 0 ? down : down.map((told) => ({ ...told, text: say((t) => t.nothingDownAtEnd) }));

  return [...earlier, ...atEnd];
}
