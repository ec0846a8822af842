import { dateText, settingsText } from '../../../classroom/sittings/change-list';
import { rulesOf } from '../../../classroom/sittings/changes';
import { examineesOf } from '../../../classroom/sittings/examinees';
import { sittingMessages } from '../../../classroom/sittings/messages';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { useGradebook } from '../gradebook/current-gradebook';
import { useConnection } from '../live/connection';
import { JoinRequests } from '../live/JoinRequests';
import { ChangeButton } from './ChangeButton';
import { ExamineeRow } from './ExamineeRow';
import { ExamRecords } from './ExamRecords';
import { availabilityOf, isTimed, runningIn } from './exam-state';
import { examMessages } from './messages';
import { OfflineWarning } from './OfflineWarning';
import { Readiness } from './Readiness';
import { RetakeWarning } from './RetakeWarning';
import { SettingsButton } from './SettingsButton';
import { CollectButton, ExtraTimeButton } from './TimeButtons';

interface Props {
  readonly exam: ExamOverview;
  readonly now: number;
}

/** The instructor runs an exam from here. */
export function ExamScreen({ exam, now }: Props) {
  const words = useMessages(examMessages);
  const language = useSettings((settings) => settings.language);

  return (
    <>
      <div className="class-toolbar">
        <h2>{exam.title[language]}</h2>
        {exam.isInCourse && <SettingsButton exam={exam} now={now} />}
        {isTimed(exam) && <ExamButtons exam={exam} now={now} />}
      </div>
      {isTimed(exam) ? <Sittings exam={exam} now={now} /> : <p className="class-empty">{words.untimed}</p>}
    </>
  );
}

function OpenButton({ exam: { lab, changes, papers } }: Pick<Props, 'exam'>) {
  const words = useMessages(examMessages).open;
  const settings = { ...rulesOf(changes).settings, isHeld: undefined, opensAt: undefined };

  return (
    <ChangeButton lab={lab} label={words.title} isPrimary action={() => ({ kind: 'settings', settings })}>
      <p>{settings.startCode ? words.withCode(settings.startCode) : words.about}</p>
      {papers && papers.ready < papers.of && <p className="is-warn">{words.stillDrawing}</p>}
    </ChangeButton>
  );
}

function ExamButtons({ exam, now }: Props) {
  const words = useMessages(examMessages).reviews;
  const { view } = useConnection();
  const { gradebook } = useGradebook();

  const { extraMinutes, areReviewsReleased } = rulesOf(exam.changes);
  const isUnderWay = availabilityOf(exam, now) === 'open' || runningIn(exam, now) > 0;
  const opener = availabilityOf(exam, now) === 'upcoming' && <OpenButton exam={exam} />;
  if (opener && exam.sittings.length === 0 && !areReviewsReleased) return opener;

  const examinees = examineesOf(exam, gradebook);

  return (
    <>
      <ExtraTimeButton lab={exam.lab} given={extraMinutes} />
      {isUnderWay && (
        <CollectButton lab={exam.lab}>
          <OfflineWarning examinees={examinees} students={view?.students ?? []} now={now} />
          <RetakeWarning changes={exam.changes} examinees={examinees} />
        </CollectButton>
      )}
      <ChangeButton
        key={String(areReviewsReleased)}
        lab={exam.lab}
        label={areReviewsReleased ? words.hide : words.release}
        action={() => ({ kind: 'reviews', areReleased: !areReviewsReleased })}
      >
        <p>{areReviewsReleased ? words.aboutHiding : words.about}</p>
        {isUnderWay && !areReviewsReleased && <p className="is-warn">{words.stillOpen}</p>}
      </ChangeButton>
      {opener}
    </>
  );
}

function Sittings({ exam, now }: Props) {
  const words = useMessages(examMessages);
  const terms = useMessages(sittingMessages);
  const language = useSettings((settings) => settings.language);
  const { view, problem } = useConnection();
  const { gradebook } = useGradebook();

  const { settings, extraMinutes, areReviewsReleased } = rulesOf(exam.changes);
  const availability = availabilityOf(exam, now);
  const examinees = examineesOf(exam, gradebook);
  const unbegun = examinees.filter(({ sittings }) => sittings.length === 0).length;
  const running = runningIn(exam, now);
  const rules = [
    settingsText({ ...settings, isHeld: false }, exam.ownMinutes, language),
    extraMinutes > 0 && terms.extraTime(extraMinutes),
    areReviewsReleased ? terms.released : exam.sittings.length > 0 && terms.withheld,
  ];

  return (
    <>
      <div className="class-toolbar">
        <p className="exam-rules">
          <span className="live-state" data-state={availability === 'open' ? 'working' : undefined}>
            {words.availability[availability]}
          </span>{' '}
          {rules.filter(Boolean).join(' · ')}
        </p>
        <span>
          {availability !== 'upcoming' && `${words.counts(unbegun, running, examinees.length - unbegun - running)} · `}
          {words.serverTime(dateText(now, language))}
        </span>
      </div>
      {exam.isPublic && <p className="is-warn">{words.publicSeed}</p>}
      <Readiness exam={exam} examinees={examinees} />
      {view && <JoinRequests requests={view.requests} students={view.students} />}
      {examinees.length === 0 ? (
        <p className="class-empty">{words.noStudents}</p>
      ) : (
        <div className="class-card" data-stale={problem !== undefined}>
          <table className="roll exam-table" aria-label={words.sittings}>
            <thead>
              <tr>
                {words.columns.map((column) => (
                  <th key={column}>{column}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {examinees.map((examinee) => (
                <ExamineeRow
                  key={examinee.id}
                  exam={exam}
                  examinee={examinee}
                  live={view?.students.find(({ id }) => id === examinee.id)}
                  now={now}
                />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {(availability !== 'upcoming' || exam.changes.length > 1 || exam.sittings.length > 0) && (
        <ExamRecords exam={exam} gradebook={gradebook} now={now} />
      )}
    </>
  );
}
