import type { FenceView } from '../../../views/machine-details';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { fenceText } from './fence-text';
import { topologyMessages } from './messages';

/** Tells in a machine's terminal who has fenced it and why. */
export default function FenceNotice({ fence }: { fence: FenceView }) {
  const { who, why } = fenceText(fence, useMessages(topologyMessages));
  const epoch = useSession((session) => session.view.clock.epoch);
  return (
    <p className="fence-notice" role="status">
      <strong>{who}</strong> ({clockText(epoch, fence.time).time}) {why}
    </p>
  );
}
