import { Fragment } from 'react';
import { problemMessages } from '../../../../classroom/live/messages';
import type { Member } from '../../../../classroom/live/protocol';
import type { StudentExam } from '../../../../classroom/sittings/protocol';
import { activitiesOf } from '../../../../course/syllabus/model';
import { fullPointsReason } from '../../../../lab/grading/full-points';
import { useMessages, useTranslate } from '../../../messages';
import { showError } from '../../../shared/state/actions';
import { useRunningExam } from '../../../shared/state/running-exam';
import { useSession } from '../../../shared/state/session';
import { ClosedDuringExam } from '../../../shared/ui/ClosedDuringExam';
import { PAGES } from '../../pages';
import { resultMessages } from '../../result/messages';
import { openInBrowser } from '../../syllabus/open-activity';
import { storedSyllabus } from '../../syllabus/state';
import { useAddress } from '../../use-address';
import { gradeMessages } from '../grade-messages';
import { isFixed, resultIdOf, useGrade } from '../grades';
import { useLive } from '../live/membership';
import { examOf, isLocalAttempt, lastSatExam } from './exams';
import { sittingMessages } from './messages';
import { SittingCard } from './SittingCard';
import { sit } from './sitting';
import styles from './sitting.module.css';
import { useSitting } from './state';
import { useTimeText } from './use-time-text';

/** `#sitting=LAB` is a class's exam before and after a sitting. It also stands in for the workspace of a locked exam. */
export default function SittingPage() {
  const t = useMessages(sittingMessages);
  const translate = useTranslate();
  const member = useLive((live) => live.member);
  const lockedLab = useSession(({ view }) => (view.policy.phase === 'locked' ? view.labId : null));
  const running = useRunningExam();
  const named = useAddress().get('sitting') || (lockedLab ? resultIdOf(lockedLab) : lastSatExam(member));
  const exam = examOf(member, running ?? named ?? '');

  return (
    <div className="site-content">
      <div className={styles.page}>
        <h1>{translate(exam?.title ?? PAGES.sitting.title)}</h1>
        {member && exam ? (
          <>
            <Facts exam={exam} />
            <Grade exam={exam} />
            {exam.sittings.map((sitting) => (
              <SittingCard key={sitting.id} member={member} sitting={sitting} exam={exam} />
            ))}
            {exam.sittings.every(({ end }) => end) && <Begin member={member} exam={exam} />}
            <Opening exam={exam} />
          </>
        ) : (
          <p>{member ? t.unknown : t.signIn}</p>
        )}
        <ClosedDuringExam />
        <a href="#home">{t.course}</a>
      </div>
    </div>
  );
}

function Facts({ exam: { minutes, opensAt, closesAt, sittings, sittingsAllowed } }: { exam: StudentExam }) {
  const t = useMessages(sittingMessages);
  const timeText = useTimeText();
  // A retake, a reopening and extra time all run past the closing time.
  const isPastClosing = sittings.some(({ end, deadline }) => !end && deadline > (closesAt ?? Infinity));
  const facts = [
    [t.limit, t.minutes(minutes)],
    [t.opens, opensAt && timeText(opensAt)],
    [t.closes, isPastClosing ? undefined : closesAt && timeText(closesAt)],
    // The instructor may have taken back a sitting that was already used.
    [t.used, `${sittings.length} / ${Math.max(sittings.length, sittingsAllowed)}`],
  ].filter(([, value]) => value);

  return (
    <dl className={styles.facts}>
      {facts.map(([name, value]) => (
        <Fragment key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </Fragment>
      ))}
    </dl>
  );
}

function Grade({ exam: { lab, sittings, sittingsAllowed } }: { exam: StudentExam }) {
  const t = useMessages(sittingMessages);
  const grading = useMessages(gradeMessages);
  const { passed, failed } = useMessages(resultMessages).verdicts;
  const translate = useTranslate();
  const grade = useGrade(lab);
  if (!grade) return sittings.some(({ end }) => end) && <p role="status">{t.ungraded}</p>;

  const unfixedRule = grade.change?.isMinimum ? t.minimum : t.best;
  const rule = isFixed(grade) ? grading.fixed : unfixedRule;
  const hasRetake = sittings.length > 1 || sittingsAllowed > 1;
  const reason = !grade.isUnverified && (!grade.change || grade.change.isUndone) && fullPointsReason(grade);

  return (
    <div role="status">
      <b className={styles.grade}>
        {grading.grade(grade)} {!grade.isUnverified && `· ${grade.passed ? passed : failed}`}
      </b>
      {reason && <p>{translate(reason)}</p>}
      {grade.change && <p>{grading.change(grade.change)}</p>}
      {(hasRetake || isFixed(grade)) && <p>{rule}</p>}
    </div>
  );
}

async function openLocalAttempt(lab: string): Promise<void> {
  const syllabus = await storedSyllabus();
  const activity = syllabus && activitiesOf(syllabus).find(({ kind, id }) => kind !== 'chapter' && id === lab);
  if (activity) await openInBrowser(activity, syllabus);
}

function Begin({ member, exam }: { member: Member; exam: StudentExam }) {
  const t = useMessages(sittingMessages);
  const problems = useMessages(problemMessages);
  const isOpening = useSitting((state) => state.isOpening);
  const { lab, refusal, sittings, closesAt } = exam;
  const hasWorkHere = useSession(({ view }) => Object.keys(view.marks).some((key) => resultIdOf(key) === lab));
  const hasLocalAttempt = isLocalAttempt(exam) && hasWorkHere;

  return (
    <>
      {hasLocalAttempt && (
        <button type="button" className="button primary" onClick={() => void openLocalAttempt(lab).catch(showError)}>
          {t.earlier}
        </button>
      )}
      <p role="status">{refusal ? problems[refusal] : t.rules}</p>
      {!refusal && closesAt !== undefined && <p>{t.cutShort}</p>}
      {!refusal && (
        <form
          className={styles.begin}
          onSubmit={(event) => {
            event.preventDefault();
            void sit(member, lab, sittings.length + 1, new FormData(event.currentTarget).get('code')?.toString());
          }}
        >
          {exam.needsStartCode && (
            <label>
              {t.startCode}
              <input name="code" required autoComplete="off" spellCheck={false} />
            </label>
          )}
          <button
            type="submit"
            className={hasLocalAttempt ? 'button large' : 'button primary large'}
            disabled={isOpening}
          >
            {sittings.length > 0 ? t.again : t.begin}
          </button>
        </form>
      )}
    </>
  );
}

function Opening({ exam }: { exam: StudentExam }) {
  const t = useMessages(sittingMessages);
  const problems = useMessages(problemMessages);
  const { isOpening, refusal } = useSitting();
  const progress = useSession(({ setupProgress }) => setupProgress);

  if (isOpening)
    return (
      <p role="status">
        {t.opening} <progress value={progress} aria-label={t.opening} />
      </p>
    );

  // The rest of the page says these, and stays true if the instructor changes them.
  if (refusal?.lab !== exam.lab || refusal.problem === 'ended' || refusal.problem === exam.refusal) return null;
  return (
    <p className="is-warn" role="alert">
      {problems[refusal.problem]}
    </p>
  );
}
