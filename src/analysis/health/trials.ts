/** What trials in a copy have shown, and how long that holds. */
import { weakMemoize } from '../../kernel/memoize';
import { entryOf, mapValues } from '../../kernel/records';
import { haveOtherDaemons } from '../../pacemaker/executor/monitor-inputs';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Health, Requirement } from './state';

export interface Trials extends Pick<Health, 'cause' | 'isCauseLatent'> {
  readonly world: World;
  readonly requirements: readonly Requirement[];
  /** Every node was fenced, and every service was taken over. */
  readonly isProved: boolean;
}

/** The parts of a world that change while a cluster idles or is only looked at. Any other change voids a trial. */
const INCIDENTAL = new RegExp(
  `^/(${[
    'now|random|sequence|queue|cause|history|steadyMonitors|lab|networks/[^/]+/leases',
    'machines/[^/]+/(log|logins|nextPid|nextJob|jobResults|booth|iscsi/sessions/[^/]+/attempts|network/(neighbours/.*/at|manager/leases/.*/expires))',
    'machines/[^/]+/units/systemd-tmpfiles-clean\\.(timer/timer|service)',
    'machines/[^/]+/volumes/[^/]+/nfs/call',
    'machines/[^/]+/(unsynced|dlm/lockspaces/[^/]+/filesystem/glocks)',
    'machines/[^/]+/pacemaker/(executor/running|fenceRuns|inputs|cib/.*/(num_updates|expires)|controller/(state|work|nextTransition))',
    'machines/[^/]+/root/(var/log|var/lib/pacemaker/pengine|.*/\\.bash_history)|.*/[acm]time',
  ].join('|')})$`,
);

/** What an order changes. With customers, no trial would otherwise hold for more than a few seconds. */
const OF_ORDERS = new RegExp(
  `^/(${[
    'orders|.*/orders(/\\d+|\\.rel|\\.ibd)|.*/(content|disk)/generation|.*/content/contention',
    'machines/[^/]+/drbd/[^/]+/counters|.*/(content|meta)/outOfSync',
    '.*/(pg_control/content|pg_wal/\\w+)',
    'machines/[^/]+/processes/\\d+/(command|daemon/replication/(replayedTime|senders/[^/]+/(flushed|replayed)))',
  ].join('|')})$`,
);

/** MariaDB counts its clients in the text that also holds its settings. */
const withoutCounters = (memory: unknown) => String(memory).replace(/"(connections|questions)":\d+/g, '');

type Processes = Machine['processes'];

/** Whether what was tried in one world still holds in another. Worlds share what is unchanged, which makes this quick. */
export const appliesTo = (tried: World, world: World): boolean =>
  isSame(tried, world, '', world.orders !== undefined && !world.lab);

function isSame(a: unknown, b: unknown, path: string, hasCustomers: boolean): boolean {
  if (a === b || INCIDENTAL.test(path) || (hasCustomers && OF_ORDERS.test(path))) return true;
  if (hasCustomers && /\/processes\/\d+\/daemon\/memory$/.test(path)) return withoutCounters(a) === withoutCounters(b);
  if (/^\/machines\/[^/]+\/processes$/.test(path)) {
    const [before, after] = [a as Processes, b as Processes];
    return !haveOtherDaemons(before, hasCustomers ? withoutOrders(before, after, path) : after);
  }
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false;
  if (!/^\/machines\/[^/]+\/[^/]+$/.test(path)) return haveSameFields(a, b, path, hasCustomers);

  const known = comparisonsOf(b)(a);
  const key = `${hasCustomers}${path}`;
  if (!known.has(key)) known.set(key, haveSameFields(a, b, path, hasCustomers));
  return known.get(key) === true;
}

/** Every update of the page asks several times, and most parts of a machine are still those of the update before. */
const comparisonsOf = weakMemoize((_later: object) => weakMemoize((_earlier: object) => new Map<string, boolean>()));

function haveSameFields(a: object, b: object, path: string, hasCustomers: boolean): boolean {
  const isFieldSame = (key: string) => {
    const then = entryOf(a as Record<string, unknown>, key);
    const now = entryOf(b as Record<string, unknown>, key);
    return then === now || isSame(then, now, key === 'entries' ? path : `${path}/${key}`, hasCustomers);
  };
  return Object.keys(a).every(isFieldSame) && Object.keys(b).every((key) => Object.hasOwn(a, key) || isFieldSame(key));
}

/** The later processes, with the earlier record of each that has only handled orders since. */
function withoutOrders(before: Processes, after: Processes, path: string): Processes {
  return mapValues(after, (process) => {
    const earlier = before[process.pid];
    return earlier && isSame(earlier, process, `${path}/${process.pid}`, true) ? earlier : process;
  });
}
