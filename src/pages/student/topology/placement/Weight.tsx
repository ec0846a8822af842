import { useMessages } from '../../../messages';
import { classes } from '../drawing';
import { placementMessages } from './messages';
import { scoreText } from './score-bars';

interface Props {
  readonly priority: number;
  /** The node has lost the resources that gave it this priority. */
  readonly isFormer?: boolean;
  readonly detail?: number;
}

/** The priority of a node's resources together, which decides a fence race. */
export function Weight({ priority, isFormer, detail }: Props) {
  const t = useMessages(placementMessages);

  return (
    <p className={classes('weight', isFormer && 'is-former')} data-detail={detail}>
      <span>
        <svg viewBox="0 0 40 32" preserveAspectRatio="none" aria-hidden="true">
          <circle cx={20} cy={6} r={4} />
          <path d="M8 10h24l6 21H2z" />
        </svg>
        <b>{scoreText(priority)}</b>
      </span>
      <small className={isFormer ? 'spoken' : undefined}>{isFormer ? t.formerPriority : t.priority}</small>
    </p>
  );
}
