/** What is down in pasted statuses that a later one replaces. */

import type { MonitorStatus } from '../files/crm-mon';
import { say } from '../pasted/messages';
import { type ClusterState, isDown, isSpareReplica, type ResourceState } from './cluster-state';
import type { Statement } from './statement';
import { type Disagreement, inOrder, isDatedBefore } from './views';

type Outage = Pick<ResourceState, 'id' | 'clone'>;

function lackOf(resource: ResourceState): 'wasDown' | 'wasUnpromoted' | null {
  if (isDown(resource)) return 'wasDown';

  return resource.condition === 'unpromoted' ? 'wasUnpromoted' : null;
}

function haveSamePlace({ sources: [one] }: ClusterState, { sources: [other] }: ClusterState): boolean {
  return typeof one === 'object' && typeof other === 'object' && one.file === other.file && one.line === other.line;
}

/** What one side of a split lacks may run on the other. */
function runsInAnotherView(resource: ResourceState, state: ClusterState, disagreements: readonly Disagreement[]) {
  const makesUpFor = ({ id, bundle, places }: ResourceState) =>
    lackOf(resource) === 'wasDown'
      ? id === resource.id && places.length > 0
      : (bundle ?? id) === (resource.bundle ?? resource.id) && places.some(({ role }) => role === 'promoted');

  return disagreements
    .filter(({ views }) => views.some((view) => view.state === state))
    .flatMap(({ views }) => views.flatMap((view) => view.state.resources))
    .some(makesUpFor);
}

/** One layout lists a cloned group by its own name, and another by its members. */
function isListed({ id, clone }: Outage, resources: readonly ResourceState[]): boolean {
  if (resources.some((listed) => listed.id === id)) return true;
  if (!clone) return false;

  const entries = resources.filter((listed) => listed.clone?.id === clone.id);
  const namesMembers = entries.some((listed) => !listed.clone?.isWhole);

  const runsWhole = entries.some((listed) => listed.clone?.isWhole && listed.places.length > 0);

  return entries.length > 0 && (clone.isWhole || !namesMembers || runsWhole);
}

/** A resource that was deleted, or that the last status hides, may never have recovered. */
function unlistedIn({ resources, sources }: ClusterState, outages: readonly Outage[]): Statement[] {
  const ids = new Set(outages.filter((outage) => !isListed(outage, resources)).map(({ id }) => id));
  if (ids.size === 0) return [];

  return [{ text: say((t) => t.unlistedAtEnd([...ids].join(', '))), time: null, sources }];
}

/** What the `last` status shows as down, after what only those before it do. `statuses` are single ones. */
export function withEarlierOutages(
  last: MonitorStatus,
  statuses: readonly MonitorStatus[],
  disagreements: readonly Disagreement[],
): readonly Statement[] {
  const down = last.pasted?.down ?? [];
  // A few lines without a node list may be quoted from any time.
  const whole = inOrder(statuses.filter(({ pasted }) => pasted?.listsAllNodes));
  const states = whole.map(({ state }) => state);
  const lastAt = states.findIndex((state) => haveSamePlace(state, last.state));
  // `last` has the latest date of all statuses, which need not be its own.
  const lastAlone = whole[lastAt];
  if (!lastAlone) return down;

  const lasting = last.state.resources.filter(lackOf);
  const outages = states.slice(0, lastAt).flatMap((state) =>
    state.resources.flatMap((resource) => {
      const lack = lackOf(resource);
      const lasts = lasting.some((each) => each.id === resource.id && lackOf(each) === lack);

      return lack &&
        !lasts &&
        !isSpareReplica(resource, state.resources) &&
        !runsInAnotherView(resource, state, disagreements)
        ? { id: resource.id, clone: resource.clone, lack, state }
        : [];
    }),
  );
  if (outages.length === 0) return down;

  // A recording of `watch` shows the same outage many times.
  const firsts = [...Map.groupBy(outages, ({ id, lack }) => `${id} ${lack}`).values()].map(([first]) => first);
  const earlier = [...Map.groupBy(firsts, ({ state, lack }) => `${states.indexOf(state)} ${lack}`).values()].map(
    (same) => {
      const [{ lack, state }] = same;
      const names = same.map(({ id }) => id).join(', ');
      const isEarlier = whole.some((status) => status.state === state && isDatedBefore(status, lastAlone));
      const text = say((t) => {
        const seen = t[lack](isEarlier ? t.earlierStatus : t.otherStatus, names);
        return state.isQuorate === false ? `${seen} ${t.hadNoQuorum}` : seen;
      });

      return { text, time: null, sources: state.sources };
    },
  );
  const atEnd = lasting.length > 0 ? down : down.map((told) => ({ ...told, text: say((t) => t.nothingDownAtEnd) }));

  return [...earlier, ...unlistedIn(last.state, firsts), ...atEnd];
}
