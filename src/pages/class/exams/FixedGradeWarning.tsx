import { type Examinee, fixedGradeOf } from '../../../classroom/sittings/examinees';
import { useMessages } from '../../messages';
import { examMessages } from './messages';

/** For a change that lets more work be graded, which a changed grade would keep from counting. */
export function FixedGradeWarning({ examinee }: { examinee: Examinee }) {
  const words = useMessages(examMessages).fixedGrade;
  const grade = fixedGradeOf(examinee);

  return grade && <p className="is-warn">{words.about(grade.points, grade.of)}</p>;
}
