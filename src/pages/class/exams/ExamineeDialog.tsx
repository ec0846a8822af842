import { acceptableGrades } from '../../../classroom/roster/claims';
import { dateText, versionText } from '../../../classroom/sittings/change-list';
import { rulesOf } from '../../../classroom/sittings/changes';
import {
  type Examinee,
  examineeNotes,
  hasOverruledSitting,
  phaseOf,
  scoreOfSitting,
} from '../../../classroom/sittings/examinees';
import { sittingMessages } from '../../../classroom/sittings/messages';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { countedVersion, endOf, isSameVersion, type Sitting, versionsOf } from '../../../classroom/sittings/sitting';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { preciseDuration } from '../../shared/time-text';
import { Dialog } from '../../shared/ui/Dialog';
import { GradeButtons } from '../gradebook/ChangeGrade';
import { ChangeButton } from './ChangeButton';
import { FixedGradeWarning } from './FixedGradeWarning';
import { examMessages } from './messages';
import PaperButtons from './PaperButtons';
import { TypedLines } from './TypedLines';

interface Props {
  readonly exam: ExamOverview;
  readonly examinee: Examinee;
  readonly now: number;
  readonly close: () => void;
}

/** One student's sittings, and the decisions about them. */
export function ExamineeDialog({ exam, examinee, now, close }: Props) {
  const words = useMessages(examMessages);
  const language = useSettings((settings) => settings.language);
  const { lab } = exam;
  const { id: student, name, sittings } = examinee;
  const next = sittings.length + 1;
  const override = examinee.cell?.best.override;
  const claims = examinee.cell?.sittings.map(({ submission }) => submission.recorded) ?? [];

  return (
    <Dialog title={name} className="examinee-dialog" close={close}>
      {examineeNotes(exam, examinee, language).map((note) => (
        <p key={note}>{note}</p>
      ))}
      {hasOverruledSitting(exam, examinee, now) && <FixedGradeWarning examinee={examinee} />}
      {sittings.length === 0 && <p>{words.noSitting}</p>}
      {sittings.map((sitting) => (
        <SittingDetails key={sitting.id} examinee={examinee} sitting={sitting} now={now} close={close} />
      ))}
      <div className="dialog-buttons">
        {exam.held.some((held) => held.student === student) && (
          <ChangeButton
            lab={lab}
            label={words.accept.title}
            name={name}
            action={() => ({ kind: 'accept-results', student })}
          >
            <p>{words.accept.about}</p>
            <FixedGradeWarning examinee={examinee} />
          </ChangeButton>
        )}
        {exam.isInCourse && rulesOf(exam.changes, student).granted < next && (
          <ChangeButton
            lab={lab}
            label={words.allow.title}
            name={name}
            action={() => ({ kind: 'allow-sitting', student, number: next })}
          >
            <p>
              {words.allow.about} {override ? override.isMinimum && words.allow.minimum : words.allow.best}
            </p>
            <FixedGradeWarning examinee={examinee} />
          </ChangeButton>
        )}
        <GradeButtons member={student} lab={lab} grades={acceptableGrades(claims, examinee.cell?.best.grade)} />
      </div>
    </Dialog>
  );
}

function SittingDetails({ examinee, sitting, now, close }: Omit<Props, 'exam'> & { sitting: Sitting }) {
  const words = useMessages(examMessages);
  const { states } = useMessages(sittingMessages);
  const language = useSettings((settings) => settings.language);
  const { lab, student, number, startedAt, deadline } = sitting;
  const end = endOf(sitting, now);
  const score = scoreOfSitting(examinee, sitting);

  return (
    <section className="exam-sitting">
      <h3>
        {words.sitting(number)} · {states[phaseOf(sitting, now)]} {score && `· ${score.points} / ${score.of}`}
      </h3>
      <small>
        {dateText(startedAt, language)} – {dateText(end?.at ?? deadline, language)}
      </small>
      <PaperButtons sitting={sitting.id} name={examinee.name} close={close} />
      {versionsOf(sitting).map((version) => {
        const { branch, length, isLate } = version;
        const isCounted = isSameVersion(version, countedVersion(sitting));
        const lastInputAt = sitting.branches.find((each) => each.id === branch && each.length === length)?.lastInputAt;

        return (
          <div key={end ? `${branch} ${length}` : branch} className="class-card exam-version" data-counted={isCounted}>
            <div className="class-toolbar">
              <span>
                {versionText(sitting, version, language)}
                {isLate && end && lastInputAt && (
                  <small className="is-warn"> {words.lateBy(preciseDuration(lastInputAt - end.at, language))}</small>
                )}
              </span>
              {isCounted && <b>{words.count.chosen}</b>}
              {!isCounted && end && (
                <ChangeButton
                  lab={lab}
                  label={words.count.title}
                  name={examinee.name}
                  action={() => ({ kind: 'count', student, number, branch, length })}
                >
                  <p>
                    {words.count.about} {isLate && words.count.aboutLate}
                  </p>
                  <FixedGradeWarning examinee={examinee} />
                </ChangeButton>
              )}
            </div>
            <TypedLines sitting={sitting} version={version} />
          </div>
        );
      })}
    </section>
  );
}
