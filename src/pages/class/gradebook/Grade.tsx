import type { Cell } from '../../../classroom/gradebook/gradebook';
import { StandingMark } from '../StudentRow';

export function Grade({
  cell: { best, earned, sittings },
  isExam = sittings.length > 0,
}: {
  cell: Cell;
  isExam?: boolean;
}) {
  return (
    <>
      {best.grade && `${best.grade.points} / ${best.grade.of} `}
      {earned && `≥ ${earned.points} / ${earned.of} `}
      <StandingMark standing={best.standing} isExam={isExam} />
    </>
  );
}
