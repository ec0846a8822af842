import type { Machine } from '../world/machine';

/** The part of the search's state key for membership and votes. */
export function quorumKey({ corosync, qdevice, qnetd }: Machine): unknown[] {
  const { totem, quorum } = corosync ?? {};
  return [
    [corosync?.phase, totem?.state, totem?.members, totem?.gather?.failed],
    [quorum?.quorate, quorum?.expectedVotes, quorum?.waiting],
    [qdevice?.link.state, qdevice?.castVote, qdevice?.stalled, qnetd && Object.values(qnetd.active)],
  ];
}
