import type { Cell } from '../../../classroom/gradebook/gradebook';
import { fullPointsNote } from '../../../classroom/roster/roster';
import { useSettings } from '../../shared/state/settings';
import { StandingMark } from '../StudentRow';

export function Grade({
  cell: { best, earned, sittings },
  isExam = sittings.length > 0,
}: {
  cell: Cell;
  isExam?: boolean;
}) {
  const language = useSettings((settings) => settings.language);
  const reason = fullPointsNote(best, language);

  return (
    <>
      {best.grade && `${best.grade.points} / ${best.grade.of} `}
      {earned && `≥ ${earned.points} / ${earned.of} `}
      <StandingMark standing={best.standing} isExam={isExam} />
      {reason && <small> {reason}</small>}
    </>
  );
}
