import type { Entry } from '../../../course/schema';
import type { Mark } from '../../../engine/persistence/marks';
import type { LabSummary } from '../../../engine/ports';
import { versionsOf } from '../../../kernel/tool-set';
import type { Language } from '../../../text/translated';
import { kindOfLab } from '../../shared/activity-kind';
import type { Item } from '../path/items';
import { KindIcon } from '../site/KindIcon';
import { catalogueMessages } from './messages';

interface Common {
  readonly language: Language;
  /** It is what the learner does next. */
  readonly isCurrent?: boolean;
  readonly isSkipped?: boolean;
}

interface RowProps extends Common {
  readonly kind: Item['kind'] | 'exam';
  /** A function makes it a button, for what has no address. */
  readonly target: string | (() => void);
  /** Replaces the icon of its kind. */
  readonly label?: string;
  readonly title: string;
  readonly minutes?: number;
  readonly difficulty?: Entry['difficulty'];
  /** Null if it hasn't been started. */
  readonly status: string | null;
  readonly isDone: boolean;
}

export function Row({
  kind,
  target,
  label,
  title,
  minutes,
  difficulty,
  status,
  isDone,
  language,
  isCurrent,
  isSkipped,
}: RowProps) {
  const t = catalogueMessages[language];
  const common = { className: `catalogue-row is-${kind}`, 'aria-current': isCurrent ? ('step' as const) : undefined };
  const content = (
    <>
      <span className="catalogue-mark" data-done={isDone}>
        {label ?? <KindIcon kind={kind} />}
      </span>
      <span className="catalogue-title">
        {title}{' '}
        {(status || isSkipped) && (
          <span className={`site-badge ${isDone ? 'is-good' : ''}`}>
            {isDone && <span aria-hidden="true">✓ </span>}
            {status ?? t.skipped}
          </span>
        )}
      </span>
      <span className="catalogue-level">{difficulty && difficulty !== 'beginner' && t.difficulty[difficulty]}</span>
      <span className="catalogue-time">{minutes && t.lengths[kind](t.duration(minutes))}</span>
    </>
  );
  return (
    <li>
      {typeof target === 'string' ? (
        <a {...common} href={target}>
          {content}
        </a>
      ) : (
        <button type="button" {...common} onClick={target}>
          {content}
        </button>
      )}
    </li>
  );
}

interface LabRowProps extends Common {
  readonly lab: LabSummary;
  readonly mark: Mark | undefined;
  /** The page of its exercise in the slides. */
  readonly page?: number;
}

export function LabRow({ lab, mark, page, ...common }: LabRowProps) {
  const t = catalogueMessages[common.language];
  const completed = mark?.challenge ? t.challengeDone : t.done;
  const versions = mark?.tools === undefined ? [] : versionsOf(mark.tools).slice(0, 1);
  return (
    <Row
      {...common}
      kind={kindOfLab(lab)}
      target={`#lab=${encodeURIComponent(lab.id)}`}
      label={page ? t.page(page) : undefined}
      title={lab.title[common.language] || lab.title.en}
      minutes={lab.duration}
      difficulty={lab.difficulty}
      status={
        mark?.done ? [completed, ...versions].join(' · ') : mark && mark.met > 0 ? t.goals(mark.met, mark.of) : null
      }
      isDone={mark?.done === true}
    />
  );
}
