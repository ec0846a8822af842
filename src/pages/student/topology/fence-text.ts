import type { FenceView } from '../../../views/machine-details';
import type { TopologyMessages } from './messages';

/** Who fenced a node or is trying to, and why. */
export function fenceText(
  { state, by, reason, resource, hasMissed, isConfirmed }: FenceView,
  { fence: t }: TopologyMessages,
) {
  if (isConfirmed) return { who: t.confirmed, why: hasMissed ? t.keptRunning : '' };
  if (hasMissed) return { who: t.believedOff(by), why: t.keptRunning };
  // Below a failure, the reason for the fencing would read as the reason for its failure.
  return { who: t[state](by), why: reason === null || state === 'failed' ? '' : t.reason[reason](resource ?? '') };
}
