import type { ReactNode } from 'react';
import type { Entry } from '../../../course/schema';
import type { Mark } from '../../../engine/persistence/marks';
import type { LabSummary } from '../../../engine/ports';
import { versionsOf } from '../../../kernel/tool-set';
import { useMessages, useTranslate } from '../../messages';
import { useProgress } from '../course/progress';
import { completion } from '../course/statistics';
import { isImported } from '../lab/import-state';
import { ACTIVITIES } from '../practice/activities';
import { catalogueMessages } from './messages';

interface RowProps {
  readonly kind: 'chapter' | 'lab';
  readonly id: string;
  /** A chapter's number, or the word "Lab". */
  readonly label: ReactNode;
  readonly title: string;
  readonly minutes?: number;
  readonly difficulty?: Entry['difficulty'];
  /** Null if it hasn't been started. */
  readonly status: string | null;
  readonly isDone: boolean;
}

function Row({ kind, id, label, title, minutes, difficulty, status, isDone }: RowProps) {
  const t = useMessages(catalogueMessages);
  return (
    <li>
      <a
        className={`catalogue-row is-${kind}`}
        href={`#${kind === 'lab' ? 'lab' : 'course'}=${encodeURIComponent(id)}`}
      >
        <span className="catalogue-label">{label}</span>
        <span className="catalogue-title">
          {title}{' '}
          {status && (
            <span className={`site-badge ${isDone ? 'is-good' : ''}`}>
              {isDone && <span aria-hidden="true">✓ </span>}
              {status}
            </span>
          )}
        </span>
        <span className="catalogue-level" data-level={difficulty}>
          {difficulty && t.difficulty[difficulty]}
        </span>
        <span className="catalogue-time">{minutes && t.duration(minutes)}</span>
      </a>
    </li>
  );
}

export function ChapterRow({ entry, number }: { entry: Entry; number: number }) {
  const t = useMessages(catalogueMessages);
  const translate = useTranslate();
  // Its labs have rows of their own, so only its questions count here.
  const { done, of } = completion([{ ...entry, labs: [] }], useProgress(), {});
  return (
    <Row
      kind="chapter"
      id={entry.id}
      label={number}
      title={translate(entry.title)}
      minutes={entry.minutes}
      difficulty={entry.difficulty}
      status={done === 0 ? null : done === of ? t.done : t.questions(done, of)}
      isDone={done === of}
    />
  );
}

export function LabRow({ lab, mark }: { lab: LabSummary; mark: Mark | undefined }) {
  const t = useMessages(catalogueMessages);
  const translate = useTranslate();
  // An exam or an instructor's lab need not have a guided mode.
  const mayBeUnguided = isImported(lab.id) || ACTIVITIES.some(({ href }) => href === `#lab=${lab.id}`);
  const completed = mark?.challenge ? t.challengeDone : mayBeUnguided ? t.done : t.guidedDone;
  const versions = mark?.tools === undefined ? [] : versionsOf(mark.tools).slice(0, 1);
  return (
    <Row
      kind="lab"
      id={lab.id}
      label={<span className="site-badge is-accent">{t.lab}</span>}
      title={translate(lab.title)}
      minutes={lab.duration}
      difficulty={lab.difficulty}
      status={
        mark?.done ? [completed, ...versions].join(' · ') : mark && mark.met > 0 ? t.goals(mark.met, mark.of) : null
      }
      isDone={mark?.done === true}
    />
  );
}
