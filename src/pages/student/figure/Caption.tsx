import { memo, type ReactNode, type Ref } from 'react';
import type { Explainer } from '../../../course/schema';
import type { FigureRun } from '../../../engine/figures/figure-run';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { laneMessages } from '../lanes/messages';
import styles from './caption.module.css';
import { figureMessages } from './messages';
import { outcomeText } from './outcome';
import { readingText } from './reading-text';
import type { FigureState } from './use-figure';

const YEAR_SECONDS = 365 * 86_400;

/** What the reader predicted for a value of the knob. */
export interface Verdict {
  readonly value: string;
  readonly answer: string;
  readonly isRight: boolean;
}

interface Props {
  readonly figure: FigureState;
  readonly verdict?: Verdict;
  /** Stands in the result's place while the figure is covered. */
  readonly prediction?: ReactNode;
  readonly ref?: Ref<HTMLDivElement>;
}

/** The text under a figure: the result of the shown setting, and its reason. */
export function Caption({ figure, verdict, prediction, ref }: Props) {
  const t = useMessages(figureMessages);
  const { explainer, value, run, isCovered, isResultSeen } = figure;
  const ownVerdict = verdict?.value === value ? verdict : undefined;
  const isTold = run && !isCovered && (isResultSeen || ownVerdict);

  return (
    <div className={styles.caption}>
      {prediction && <div data-shown={isCovered}>{prediction}</div>}

      <div ref={ref} role="status" tabIndex={-1} data-shown={!isCovered} data-result>
        {isTold && <Result explainer={explainer} value={value} reading={run.reading} verdict={ownVerdict} run={run} />}
        {!isTold && !isCovered && run?.recording && <p className={styles.hint}>{t.playToSee}</p>}
      </div>

      <ReservedRoom explainer={explainer} isPredicted={Boolean(prediction)} />
    </div>
  );
}

interface RoomProps {
  readonly explainer: Explainer;
  readonly isPredicted: boolean;
}

/** Unseen, every result reserves room for the longest, so that what follows doesn't jump. None changes with time or the knob. */
const ReservedRoom = memo(function ReservedRoom({ explainer, isPredicted }: RoomProps) {
  return explainer.settings.map(({ value, gives }) => (
    <div key={value} data-shown={false}>
      <Result
        explainer={explainer}
        value={value}
        reading={gives}
        verdict={isPredicted ? { value, answer: gives, isRight: false } : undefined}
      />
    </div>
  ));
});

interface ResultProps {
  readonly explainer: Explainer;
  readonly value: string;
  readonly reading: string;
  /** Gives the words for a stop that the chapter doesn't explain. */
  readonly run?: FigureRun;
  readonly verdict?: Verdict;
}

function Result({ explainer: { gauge, question, settings }, value, reading, run, verdict }: ResultProps) {
  const t = useMessages(figureMessages);
  const names = useMessages(laneMessages);
  const translate = useTranslate();
  const because = settings.find((setting) => setting.value === value)?.because;
  const reason = because ? translate(because) : run && outcomeText(run, t, names);

  const outages = gauge.kind === 'seconds' && reading !== '' ? gauge.yearly : undefined;
  const availability = (times: number) => (100 - (100 * times * Number(reading)) / YEAR_SECONDS).toFixed(4);

  return (
    <>
      <p>
        <InlineCode text={translate(question)} /> <strong>{readingText(gauge, reading, t)}</strong>{' '}
        {verdict && (
          <span className={styles.verdict} data-right={verdict.isRight}>
            {verdict.isRight ? t.right : t.wrong(readingText(gauge, verdict.answer, t))}
          </span>
        )}
      </p>
      {(reason || outages) && (
        <p>
          {reason && <InlineCode text={reason} />} {outages && t.yearly(outages, availability(outages))}
        </p>
      )}
    </>
  );
}
