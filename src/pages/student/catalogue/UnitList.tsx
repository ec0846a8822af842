import type { Language } from '../../../text/translated';
import { tileMessages } from '../../shared/tiles/messages';
import { courseMarkOf } from '../course/lab-mark';
import type { Item } from '../path/items';
import { countedItems, tally, type Unit } from '../path/units';
import type { LearnerRecord } from '../skills/record';
import { catalogueMessages } from './messages';
import { LabRow, Row } from './rows';
import styles from './units.module.css';

interface Props {
  readonly units: readonly Unit[];
  readonly record: LearnerRecord;
  /** The key of the next step. */
  readonly next: string | undefined;
  readonly isUnfolded: boolean;
  readonly language: Language;
  readonly open: (item: Item) => void;
}

function statusOf(item: Item, language: Language): string | null {
  const t = catalogueMessages[language];
  if (item.isDone) return t.done;
  if (item.kind === 'shop' && item.isUnneeded) return tileMessages[language].states.unneeded;
  if (item.kind === 'chapter') return item.isStarted ? t.questions(item.questions.done, item.questions.of) : null;
  if (!('attempts' in item) || !item.isTried) return null;

  return item.attempts.some(({ outcome }) => outcome === 'solved') ? t.helped : t.unsolved;
}

/** The units with their progress. Only the one that the learner is in begins unfolded. */
export function UnitList({ units, record: { marks, progress }, next, isUnfolded, language, open }: Props) {
  const t = catalogueMessages[language];
  const unitWith = (test: (item: Item) => boolean) => units.find(({ items }) => items.some(test));
  // Questions and second tries have no row.
  const current =
    unitWith(({ key }) => key === next) ??
    unitWith((item) => next !== undefined && item.kind === 'chapter' && item.entry.id === progress.chapter);

  const counted = units.flatMap(countedItems);

  const rowOf = (item: Item) => {
    const common = { language, isCurrent: item.key === next, isSkipped: progress.skipped?.includes(item.key) };
    if (item.kind === 'lab')
      return <LabRow key={item.key} {...common} lab={item.lab} mark={courseMarkOf(marks, item.lab.id)} />;

    return (
      <Row
        key={item.key}
        {...common}
        kind={item.kind}
        target={item.kind === 'chapter' ? `#course=${item.entry.id}` : () => open(item)}
        title={item.title[language]}
        minutes={item.minutes}
        difficulty={item.kind === 'chapter' ? item.entry.difficulty : undefined}
        status={statusOf(item, language) ?? (counted.includes(item) ? null : t.optional)}
        isDone={item.isDone}
      />
    );
  };

  return (
    <ol className={styles.units}>
      {units.map((unit, at) => {
        const { done, of, minutesLeft } = tally(countedItems(unit));
        const isCurrent = unit === current;
        return (
          <li key={unit.title.en}>
            <details
              className={styles.unit}
              open={isUnfolded || isCurrent}
              data-current={isCurrent}
              data-done={done === of}
            >
              <summary className={styles.summary}>
                <span className={styles.number}>{done === of ? '✓' : at + 1}</span>
                <h2>{unit.title[language]}</h2>
                <span className={styles.count}>
                  <progress value={done} max={of} aria-hidden="true" />
                  {done}/{of}
                </span>
                <span className={styles.left}>{done === of ? t.done : t.left(t.duration(minutesLeft))}</span>
              </summary>
              <ul className={styles.items}>{unit.items.map(rowOf)}</ul>
            </details>
          </li>
        );
      })}
    </ol>
  );
}
