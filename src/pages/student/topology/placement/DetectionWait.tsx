import { entryOf } from '../../../../kernel/records';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { Expiry } from '../mechanism/Expiry';
import { placementMessages } from './messages';

/** The timer that keeps a change on this node from counting yet. */
export function DetectionWait({ machine }: { machine: string }) {
  const names = useMessages(placementMessages).wait;
  const { waits } = useDrawing().view.mechanism;
  const wait = waits.find((each) => each.machine === machine && Object.hasOwn(names, each.kind));
  if (!wait) return null;

  return (
    <p className="node-sign" data-sign="waiting" role="timer">
      <Expiry timer={wait} />
      {entryOf(names, wait.kind)}
    </p>
  );
}
