import { useEffect, useState } from 'react';
import type { Downtime, TrialDowntime } from '../../../engine/ports';
import { useMessages, useTranslate } from '../../messages';
import { act, showError } from '../../shared/state/actions';
import { useLocked } from '../../shared/state/locks';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { scrollToTop } from '../lab/scrolling';
import { askPlayback } from './ask';
import { downtimeText } from './downtime-text';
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

/** The card arrives after the result has been scrolled to, and pushes its end out of sight. */
const scrollToResult = (card: Element | null) => scrollToTop(card?.closest('.exam-result'));

/** After a pass: how long clients went without service in each test, beside the author's solution. */
export default function DowntimeCard() {
  const t = useMessages(finaleMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const rows = useRows();
  const playing = useSession(({ view }) => view.playback?.trial);
  const isFresh = useSession(({ exam }) => exam !== null);
  const isStressLocked = useLocked('stress');
  if (rows.length === 0) return null;
  const longest = Math.max(1, ...rows.flatMap(({ downtime, author }) => [downtime.ms, author?.ms ?? 0]));
  const lags = lagsOf(rows);
  const figure = ({ ms, isDown }: Downtime) => (
    <>
      <b>{downtimeText(ms, language)}</b>
      <span className="downtime-bar" style={{ width: `${(100 * ms) / longest}%` }} />
      {isDown && <small>{t.stillDown}</small>}
    </>
  );
  return (
    <div className="downtime-card" ref={isFresh ? scrollToResult : undefined}>
      <table>
        <caption>{t.downtime}</caption>
        <thead>
          <tr>
            <th scope="col">{t.fault}</th>
            <th scope="col">{t.yours}</th>
            <th scope="col">{t.author}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, title, downtime, author }) => (
            <tr key={id} aria-current={id === playing}>
              <th scope="row">
                <button type="button" title={t.replay} onClick={() => act.watchTrial(id)}>
                  {translate(title)}
                </button>
              </th>
              <td>{figure(downtime)}</td>
              <td>{author ? figure(author) : <small>{author === null ? t.unavailable : t.measuring}</small>}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        {lags.length > 0
          ? t.slower(lags.length, downtimeText(Math.max(...lags), language))
          : rows.every(({ author }) => author) && t.level}{' '}
        {!isStressLocked && <a href="#stress">{t.stress}</a>}
      </p>
    </div>
  );
}
