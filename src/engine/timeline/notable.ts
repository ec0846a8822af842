import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';

const NOTABLE =
  /^(fault|power|token|membership|quorum|resource|danger|ticket)\.|^link\.(un)?plugged|^pacemaker\.(fenc|dc)|^corosync\.ended/;

/** Whether an event changes what the stage shows. Stepping stops at these. */
export const isNotableEvent = ({ kind }: HistoryEntry): boolean => NOTABLE.test(kind);

export const hasNotableEvent = (before: World, { history }: World): boolean =>
  history.slice(history.findLastIndex(({ id }) => id < before.sequence) + 1).some(isNotableEvent);
