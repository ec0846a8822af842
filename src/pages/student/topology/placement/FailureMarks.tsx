import { INFINITY } from '../../../../pacemaker/scheduler/model/score';
import type { NodeView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { Glyph } from '../Glyph';
import { placementMessages } from './messages';
import { scoreText } from './score-bars';

/** More would not be counted at a glance. */
const MARKS_MAX = 5;

/** A box for each failure that a node is allowed, crossed once it has happened. A bar stands at the limit. */
export function FailureMarks({ machine, failures }: { machine: string; failures: NonNullable<NodeView['failures']> }) {
  const t = useMessages(placementMessages);
  const { count, threshold } = failures;
  const limit = scoreText(threshold ?? INFINITY);
  const marks = Array.from({ length: Math.min(MARKS_MAX, threshold ?? count + 1) }, (_, mark) => mark);

  return (
    <div className="failure-marks" role="img" aria-label={t.failCount(machine, scoreText(count), limit)}>
      <span data-limited={threshold !== null}>
        {marks.map((mark) => (
          <i key={mark} data-failed={mark < count}>
            {mark < count && <Glyph name="cross" />}
          </i>
        ))}
        {threshold === null && '…'}
      </span>
      <small>
        {t.failures} {scoreText(count)}/{limit}
      </small>
    </div>
  );
}
