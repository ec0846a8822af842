import { useDeferredValue, useEffect, useRef, useState } from 'react';
import type { Story } from '../../../incidents/incident';
import { LEVELS, type Level } from '../../../incidents/logs/levels';
import { clockText, dateText } from '../../../incidents/time-text';
import { useMessages } from '../../messages';
import { incidentMessages } from './messages';
import { useAnswer, useIncident } from './session';

/** How much of what led up to a moment stays in view, in CSS px. */
const LEAD = 60;

/** All nodes' logs around the chosen moment. The lines from this step to the next are marked. */
export function LogPanel({ story }: { story: Story }) {
  const t = useMessages(incidentMessages);
  const { logNodes, steps, zone } = story;
  const step = useIncident((session) => session.step);
  const time = useIncident((session) => session.time);
  const cited = useIncident((session) => session.cited);
  const [node, setNode] = useState('');
  const [level, setLevel] = useState<Level>('notice');
  const [search, setSearch] = useState('');
  const places = cited.map(({ file, line }) => `${file}:${line}`);
  const query = { node: node || null, level, search: useDeferredValue(search), time, cited: places };
  // Paging belongs to one query, so another step or filter returns to the chosen moment.
  const [paging, setPaging] = useState({ of: '', page: 0 });
  const key = JSON.stringify(query);
  const page = paging.of === key ? paging.page : 0;
  const found = useAnswer('log', { ...query, page });
  const box = useRef<HTMLDivElement>(null);
  const from = steps[step]?.time ?? Number.POSITIVE_INFINITY;
  const to = steps.find((each) => each.time > from)?.time ?? Number.POSITIVE_INFINITY;

  useEffect(() => {
    const list = box.current;
    const row = list?.querySelectorAll('li')[found?.focus ?? 0];
    if (list && row) list.scrollTop = row.offsetTop - LEAD;
  }, [found]);

  const turn = (by: number, label: string) => (
    <button type="button" className="incident-more" onClick={() => setPaging({ of: key, page: page + by })}>
      {label}
    </button>
  );
  const { lines = [], start = 0, total = 0 } = found ?? {};
  return (
    <section className="incident-panel incident-logs" aria-label={t.logs}>
      <div className="incident-bar">
        <h2>{t.logs}</h2>
        <select aria-label={t.node} value={node} onChange={({ target }) => setNode(target.value)}>
          <option value="">{t.allNodes}</option>
          {logNodes.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <select aria-label={t.level} value={level} onChange={({ target }) => setLevel(target.value as Level)}>
          {LEVELS.map((each) => (
            <option key={each} value={each}>
              {t.levels[each]}
            </option>
          ))}
        </select>
        <input
          type="search"
          aria-label={t.search}
          placeholder={t.search}
          value={search}
          onChange={({ target }) => setSearch(target.value)}
        />
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      {/* biome-ignore lint/a11y/useSemanticElements: a list, not a form */}
      <div className="incident-scroll" ref={box} role="group" tabIndex={0} aria-label={t.logs}>
        {start > 0 && turn(-1, t.earlier)}
        <ol className="incident-lines">
          {lines.map((line, at) => (
            <li
              // biome-ignore lint/suspicious/noArrayIndexKey: a line's position is its identity
              key={start + at}
              className={`is-${line.level} ${line.time >= from && line.time < to ? 'is-current' : ''}`}
              data-cited={places.includes(`${line.file}:${line.line}`) || undefined}
            >
              <time title={dateText(line.time, zone)}>{clockText(line.time, zone)}</time>{' '}
              <b data-colour={logNodes.indexOf(line.node) % 4}>{line.node}</b>{' '}
              <i>
                {line.daemon.replace(/^pacemaker-/, '')}
                {(line.level === 'error' || line.level === 'warning') && ` ${line.level}`}:
              </i>{' '}
              {line.text}
            </li>
          ))}
        </ol>
        {start + lines.length < total && turn(1, t.later)}
      </div>
      <p className="incident-count" role="status">
        {found && (total === 0 ? t.noMatches : t.lines(start + 1, start + lines.length, total))}
      </p>
    </section>
  );
}
