import type { ClusterView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import { DETAIL } from '../room/detail';
import { mechanismMessages } from './messages';

/** Beyond this, the numbers beside it are easier to read. */
const VOTES_MAX = 12;

/** A partition's votes, filling towards the line at which it has quorum. */
export function Votes({ belief: { votes, expectedVotes, quorum, deviceVotes = 0 } }: { belief: ClusterView }) {
  const { scene } = useDrawing();
  const label = useMessages(mechanismMessages).needed(quorum, deviceVotes);
  if (expectedVotes > VOTES_MAX)
    return scene.isDetailed ? null : <span aria-hidden="true">{`${votes}/${expectedVotes}`}</span>;
  return (
    <span className="votes" data-detail={DETAIL.aside} role="img" aria-label={label} title={label}>
      {Array.from({ length: expectedVotes }, (_, at) => at + 1).map((vote) => (
        <i
          key={vote}
          className={classes(
            vote <= votes && (vote > votes - deviceVotes ? 'is-device' : 'is-cast'),
            vote === quorum && 'is-quorum',
          )}
        />
      ))}
    </span>
  );
}
