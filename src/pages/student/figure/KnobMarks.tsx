import { stopsOf } from '../../../course/figures';
import type { Explainer } from '../../../course/schema';
import { useMessages } from '../../messages';
import { placeLabels } from '../../shared/ui/strip-labels';
import { useSize } from '../../shared/ui/use-size';
import { laneMessages } from '../lanes/messages';
import styles from './knob.module.css';
import { figureMessages } from './messages';
import { outcomeOf, type Tried } from './outcome';

/** In pixels: the column of the smallest amount, and what the largest adds to it. */
const COLUMN = { least: 4, more: 18 } as const;

interface Props {
  readonly explainer: Explainer;
  readonly tried: ReadonlyMap<string, Tried>;
}

/** What came of each stop that the reader has tried. Neighbours with one result are joined, so a limit shows as a gap. */
export function KnobMarks({ explainer, tried }: Props) {
  const t = useMessages(figureMessages);
  const names = useMessages(laneMessages);
  const [rail, { width }] = useSize<HTMLDivElement>();

  const stops = stopsOf(explainer);
  const marks = stops.flatMap(({ value }, at) => {
    const run = tried.get(value);
    return run
      ? {
          at,
          share: at / (stops.length - 1),
          reading: run.reading,
          ...outcomeOf(run, t, names, explainer.gauge.kind === 'runs'),
        }
      : [];
  });

  const isAmount = explainer.gauge.kind === 'seconds' || explainer.gauge.kind === 'lacks';
  const most = Math.max(...marks.map(({ reading }) => Number(reading))) || 1;
  const stretches: (typeof marks)[] = [];
  for (const mark of isAmount ? [] : marks) {
    const last = stretches.at(-1)?.at(-1);
    const isSame = last?.at === mark.at - 1 && last.reading === mark.reading && last.tone === mark.tone;
    if (isSame) stretches.at(-1)?.push(mark);
    else stretches.push([mark]);
  }

  const spans = stretches.flatMap(([first, ...rest]) => (first ? { ...first, end: (rest.at(-1) ?? first).share } : []));
  const labels = placeLabels(
    spans
      .filter(({ word }, at) => spans.findIndex((other) => other.word === word) === at)
      .map(({ word, share, end }) => ({ text: word, centre: (width * (share + end)) / 2 })),
    width,
  );

  return (
    <div ref={rail} className={styles.marks} aria-hidden="true">
      {stops.map(({ value }, at) => (
        <i key={value} style={{ left: `${(100 * at) / (stops.length - 1)}%` }} />
      ))}

      {spans.map(({ at, tone, share, end }) => (
        <span
          key={at}
          className={styles.stretch}
          data-tone={tone}
          style={{ left: `${100 * share}%`, width: `${100 * (end - share)}%` }}
        />
      ))}

      {marks.map(({ at, share, tone, reading }) => (
        <span
          key={at}
          className={isAmount ? styles.column : styles.mark}
          data-tried={reading}
          data-tone={tone}
          // Two results of one colour, such as two different winners, still look different.
          data-hollow={reading !== marks.find((other) => other.tone === tone)?.reading}
          style={{
            left: `${100 * share}%`,
            height: isAmount ? COLUMN.least + (COLUMN.more * Number(reading)) / most : undefined,
          }}
        />
      ))}

      {labels.map(({ text, centre }) => (
        <span key={centre} className={styles.word} style={{ left: centre }}>
          {text}
        </span>
      ))}
    </div>
  );
}
