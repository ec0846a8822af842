import type { PublicView } from '../../../../engine/view';
import type { ClusterView } from '../../../../views/cluster-view';
import type { WaitKind } from '../../../../views/mechanism-view';
import type { Timer } from '../../../../views/timer-view';
import type { Partition } from '../../../shared/state/cluster';

/** The place for one of a partition's votes. */
export interface VoteSlot {
  /** `tie`: the tie-breaker stands in for it. `dropped`: last_man_standing no longer expects it. */
  readonly kind: 'cast' | 'device' | 'tie' | 'missing' | 'missing-device' | 'dropped';
  /** It is the last that quorum needs. */
  readonly isQuorum: boolean;
  /** A device's vote is lost when this runs out, and a missing vote is dropped. */
  readonly timer?: Timer;
}

/** Each node counts for itself, so a timer matters only on the node whose count is drawn. */
function timerOf({ mechanism }: PublicView, { members, belief }: Partition, kind: WaitKind): Timer | undefined {
  const counter = members.find(({ cluster }) => cluster === belief)?.name;
  return mechanism.waits.find((wait) => wait.kind === kind && wait.machine === counter);
}

/** A partition's votes in the order in which they are drawn. */
export function voteSlotsOf(view: PublicView, partition: Partition): VoteSlot[] {
  const { votes, expectedVotes, quorum, quorate, deviceVotes = 0 } = partition.belief;
  // In a drill, these would point at the device or the option that is at fault.
  const causes: Partial<ClusterView> = view.policy.showsFaults ? partition.belief : {};
  const { waitsForAll, droppedVotes = 0, expectedDeviceVotes = deviceVotes } = causes;

  const missingFromDevice = expectedDeviceVotes - deviceVotes;
  const needed = waitsForAll && votes >= quorum ? expectedVotes : quorum;
  const hasTieBreaker = partition.members.some(({ name }) => view.mechanism.voting?.tieBreakers.includes(name));
  const hasWonTie = hasTieBreaker && quorate && votes + 1 === quorum;

  const slotAt = (place: number): Omit<VoteSlot, 'isQuorum'> => {
    if (place <= votes - deviceVotes) return { kind: 'cast' };
    if (place <= votes) return { kind: 'device', timer: timerOf(view, partition, 'qnetd') };
    if (place > expectedVotes) return { kind: 'dropped' };
    if (place > expectedVotes - missingFromDevice) return { kind: 'missing-device' };
    if (hasWonTie && place === quorum) return { kind: 'tie' };
    return { kind: 'missing', timer: timerOf(view, partition, 'last-man') };
  };

  const places = Array.from({ length: expectedVotes + droppedVotes }, (_, at) => at + 1);
  return places.map((place) => ({ ...slotAt(place), isQuorum: place === needed }));
}
