import { useEffect, useState } from 'react';
import type { Downtime, ExamFault, TrialDowntime } from '../../../engine/ports';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { useLocked } from '../../shared/state/locks';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { preciseDuration } from '../../shared/time-text';
import { harmText } from '../timeline/account-text';
import { askPlayback } from './ask';
import { lagsOf } from './lag';
import { finaleMessages } from './messages';
import './finale.css';

/** The author's figures follow one by one. Measuring them would make a playing recording stutter, so they wait for its end. */
function useRows(): readonly TrialDowntime[] {
  const [rows, setRows] = useState<readonly TrialDowntime[]>([]);
  const isPlaying = useSession(({ view }) => view.playback?.over === false);
  const next = isPlaying ? undefined : rows.find(({ author }) => author === undefined)?.id;
  useEffect(() => {
    askPlayback('downtimes').then(setRows, showError);
  }, []);
  useEffect(() => {
    if (next === undefined) return;
    const fill = (author: Downtime | null) =>
      setRows((all) => all.map((row) => (row.id === next ? { ...row, author } : row)));
    // An imported lab's solution may not run at all, which is no concern of a student who has passed.
    askPlayback('authorDowntime', next).then(fill, () => fill(null));
  }, [next]);
  return rows;
}

/** A passed test: what was done, and what that cost the clients. */
function Line({ trial, row }: { trial: ExamFault; row: TrialDowntime }) {
  const t = useMessages(finaleMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const isPlaying = useSession(({ view }) => view.playback?.trial === trial.id);
  const hasSeveralServices = useSession(({ view }) => view.clients.length > 1);

  const { downtime, account, author, tried = 1 } = row;
  const harm = account ? harmText(account, language) : '';
  const time = preciseDuration(downtime.ms, language);
  const outage = downtime.isDown ? t.stayedDown(time) : downtime.ms === 0 ? t.noOutage : t.wasDown(time);
  const notes = [
    row.title.en !== trial.title.en && t.measuredWith(translate(row.title)),
    (harm || downtime.isDown) && t.allowed,
    tried > 1 && t.worstOf(tried),
    // The test's title may name a service that was never down.
    hasSeveralServices && downtime.ms > 0 && t.anyService,
    author && lagsOf([row]).length > 0 && t.author(preciseDuration(author.ms, language)),
  ];
  return (
    <li aria-current={isPlaying}>
      <button type="button" title={t.replay} onClick={() => act.watchTrial(trial.id)}>
        {translate(trial.title)}
      </button>
      <p className={harm && 'exam-failed'}>{harm ? t.harmed(harm) : outage}</p>
      <small>{notes.filter(Boolean).join(' ')}</small>
    </li>
  );
}

/** After a pass: a line for each test whose cost to the clients was measured. */
export default function DowntimeCard({ trials }: { trials: readonly ExamFault[] }) {
  const t = useMessages(finaleMessages);
  const rows = useRows();
  const isStressLocked = useLocked('stress');
  if (rows.length === 0) return null;

  const isLevel = rows.every(({ author }) => author);
  return (
    <div className="downtime-card">
      <ul aria-label={t.passed}>
        {trials.map((trial) => {
          const row = rows.find(({ id }) => id === trial.id);
          return row && <Line key={trial.id} trial={trial} row={row} />;
        })}
      </ul>
      <p className="goal-reason">
        {lagsOf(rows).length > 0 ? t.slower : isLevel && t.level} {!isStressLocked && <a href="#stress">{t.stress}</a>}
      </p>
    </div>
  );
}
