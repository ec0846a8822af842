import type { FenceView } from '../../../engine/views/machine-details';
import type { TopologyMessages } from './messages';

/** Who fenced a node or is trying to, and why. */
export function fenceText({ state, by, reason, resource }: FenceView, { fence: t }: TopologyMessages) {
  return { who: t[state](by), why: reason === null ? '' : t.reason[reason](resource ?? '') };
}
