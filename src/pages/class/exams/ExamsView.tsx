import { useState } from 'react';
import { dateText, settingsText } from '../../../classroom/sittings/change-list';
import { rulesOf } from '../../../classroom/sittings/changes';
import { examineesOf, phaseOf } from '../../../classroom/sittings/examinees';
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
import { examMessages } from './messages';
import { OfflineWarning } from './OfflineWarning';
import { useExamsOverview } from './overview';
import { SettingsButton } from './SettingsButton';
import { CollectButton, ExtraTimeButton } from './TimeButtons';
import '../live/live.css';
import './exams.css';

const isTimed = ({ ownMinutes, changes, sittings }: ExamOverview) =>
  Boolean(ownMinutes ?? rulesOf(changes).settings.minutes) || sittings.length > 0;

const runningIn = ({ sittings }: ExamOverview, now: number) =>
  sittings.filter((sitting) => phaseOf(sitting, now) === 'running').length;

/** The instructor runs an exam from here. */
export default function ExamsView() {
  const words = useMessages(examMessages);
  const language = useSettings((settings) => settings.language);
  const overview = useExamsOverview();
  const [chosen, choose] = useState<string>();
  if (!overview) return null;

  const { exams, now } = overview;
  const exam =
    exams.find(({ lab }) => lab === chosen) ??
    exams.find((each) => runningIn(each, now)) ??
    exams.find(isTimed) ??
    exams[0];
  if (!exam) return <p className="class-empty">{words.none}</p>;
  // The screen must not turn to another exam when the last student finishes.
  if (exam.lab !== chosen) choose(exam.lab);

  return (
    <>
      <div className="class-toolbar" key={exam.lab}>
        <h2>{exam.title[language]}</h2>
        {exam.isInCourse && <SettingsButton exam={exam} />}
        {isTimed(exam) && <ExamButtons exam={exam} now={now} />}
      </div>
      {exams.length > 1 && (
        <select
          className="exam-choice"
          aria-label={words.exam}
          value={exam.lab}
          onChange={({ target }) => choose(target.value)}
        >
          {exams.map(({ lab, title }) => (
            <option key={lab} value={lab}>
              {title[language]} ({lab})
            </option>
          ))}
        </select>
      )}
      {isTimed(exam) ? <Sittings exam={exam} now={now} /> : <p className="class-empty">{words.untimed}</p>}
    </>
  );
}

interface Props {
  readonly exam: ExamOverview;
  readonly now: number;
}

function availabilityOf({ exam, now }: Props) {
  const { opensAt = 0, closesAt = Infinity } = rulesOf(exam.changes).settings;
  if (!exam.isInCourse) return 'removed';
  if (now >= closesAt) return 'closed';
  return now < opensAt ? 'upcoming' : 'open';
}

function ExamButtons({ exam, now }: Props) {
  const words = useMessages(examMessages).reviews;
  const { extraMinutes, areReviewsReleased } = rulesOf(exam.changes);
  const isUnderWay = availabilityOf({ exam, now }) === 'open' || runningIn(exam, now) > 0;

  return (
    <>
      <ExtraTimeButton lab={exam.lab} given={extraMinutes} />
      {isUnderWay && (
        <CollectButton lab={exam.lab}>
          <OfflineWarning exam={exam} now={now} />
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
  const availability = availabilityOf({ exam, now });
  const examinees = examineesOf(exam, gradebook);
  const unbegun = examinees.filter(({ sittings }) => sittings.length === 0).length;
  const running = runningIn(exam, now);
  const rules = [
    settingsText(settings, exam.ownMinutes, language),
    extraMinutes > 0 && terms.extraTime(extraMinutes),
    areReviewsReleased ? terms.released : terms.withheld,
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
          {words.counts(unbegun, running, examinees.length - unbegun - running)} ·{' '}
          {words.serverTime(dateText(now, language))}
        </span>
      </div>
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
      <ExamRecords exam={exam} gradebook={gradebook} now={now} />
    </>
  );
}
