import { useState } from 'react';
import { gradebookMessages } from '../../../classroom/gradebook/messages';
import { stateOf } from '../../../classroom/live/attention';
import type { LiveStudent } from '../../../classroom/live/protocol';
import { rulesOf } from '../../../classroom/sittings/changes';
import {
  awaitsApproval,
  type Examinee,
  examineeNotes,
  hasOverruledSitting,
  isLeftUngraded,
  phaseOf,
  scoreOfSitting,
  sittingNotes,
} from '../../../classroom/sittings/examinees';
import { sittingMessages } from '../../../classroom/sittings/messages';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { isFinishedLate } from '../../../classroom/sittings/sitting';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { Grade } from '../gradebook/Grade';
import { monitorMessages } from '../live/messages';
import { ApproveButton } from './ApproveButton';
import { ExamineeDialog } from './ExamineeDialog';
import { examMessages } from './messages';
import { OfflineWarning } from './OfflineWarning';
import { CollectButton, ExtraTimeButton, ReopenButton } from './TimeButtons';
import { timeLeftText } from './time-text';

const COLOURS = { unbegun: undefined, running: 'working', student: 'done', deadline: 'done', instructor: 'done' };

interface Props {
  readonly exam: ExamOverview;
  readonly examinee: Examinee;
  /** Absent unless they are a member of the class now. */
  readonly live?: LiveStudent;
  readonly now: number;
}

export function ExamineeRow({ exam, examinee, live, now }: Props) {
  const words = useMessages(examMessages);
  const terms = useMessages(sittingMessages);
  const { states } = useMessages(monitorMessages);
  const { unlisted } = useMessages(gradebookMessages);
  const language = useSettings((settings) => settings.language);
  const [isOpen, setOpen] = useState(false);

  const { id, name, sittings, cell, hasJoined } = examinee;
  const latest = sittings.at(-1);
  const phase = phaseOf(latest, now);
  const isUnapproved = awaitsApproval(exam, examinee);
  const presence = live && stateOf(live);
  const warnings = new Set(sittings.flatMap((sitting) => sittingNotes(sitting, now, language)));
  const scores = sittings.map(
    (sitting) => scoreOfSitting(examinee, sitting)?.points ?? (isLeftUngraded(examinee, sitting) ? '?' : '…'),
  );

  return (
    <tr data-student={name}>
      <th scope="row">{name}</th>
      <td>
        <span className="live-state" data-state={COLOURS[phase]}>
          {hasJoined ? terms.states[phase] : words.notJoined}
        </span>
        {examinee.isUnlisted && <small className="is-warn">{unlisted}</small>}
        {isUnapproved && <small>{words.approve.needed}</small>}
        {(presence === 'hand' || (presence === 'offline' && phase === 'running')) && (
          <small className="is-warn">{states[presence]}</small>
        )}
      </td>
      <td className="exam-time">{latest && phase === 'running' && timeLeftText(latest, now)}</td>
      <td>
        {cell && <Grade cell={cell} isExam />}
        {scores.length > 1 && (
          <small>
            {words.sittings}: {scores.join(', ')}
          </small>
        )}
      </td>
      <td className="roll-notes">
        {[...warnings].map((note) => (
          <div key={note} className="is-warn">
            {note}
          </div>
        ))}
        {examineeNotes(exam, examinee, language).map((note) => (
          <div key={note}>{note}</div>
        ))}
        {cell?.best.override && <div>{words.gradeChanged(cell.best.override.reason)}</div>}
        {hasOverruledSitting(exam, examinee, now) && <div className="is-warn">{words.fixedGrade.note}</div>}
      </td>
      <td>
        <div className="class-buttons">
          {isUnapproved && <ApproveButton lab={exam.lab} examinees={[examinee]} />}
          {live && (phase === 'unbegun' || phase === 'running') && (
            <ExtraTimeButton lab={exam.lab} examinee={examinee} given={rulesOf(exam.changes, id).extraMinutes} />
          )}
          {phase === 'running' && (
            <CollectButton lab={exam.lab} examinee={examinee}>
              {live && <OfflineWarning examinees={[examinee]} students={[live]} now={now} />}
            </CollectButton>
          )}
          {live && latest && (phase === 'deadline' || phase === 'instructor') && !isFinishedLate(latest) && (
            <ReopenButton sitting={latest} examinee={examinee} />
          )}
          {hasJoined && (
            <button type="button" className="button" onClick={() => setOpen(true)}>
              {words.details}
            </button>
          )}
        </div>
        {isOpen && <ExamineeDialog exam={exam} examinee={examinee} now={now} close={() => setOpen(false)} />}
      </td>
    </tr>
  );
}
