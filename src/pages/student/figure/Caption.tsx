import type { ReactNode, Ref } from 'react';
import type { Explainer } from '../../../course/schema';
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
  const names = useMessages(laneMessages);
  const { explainer, value, run, isCovered, isResultSeen } = figure;
  const ownVerdict = verdict?.value === value ? verdict : undefined;
  const isTold = run && !isCovered && (isResultSeen || ownVerdict);

  return (
    <div className={styles.caption}>
      {prediction && <div data-shown={isCovered}>{prediction}</div>}

      <div ref={ref} role="status" tabIndex={-1} data-shown={!isCovered} data-result>
        {isTold && (
          <Result
            explainer={explainer}
            value={value}
            reading={run.reading}
            verdict={ownVerdict}
            outcome={outcomeText(run, t, names)}
          />
        )}
        {!isTold && !isCovered && run?.recording && <p className={styles.hint}>{t.playToSee}</p>}
      </div>

      {/* Unseen, these reserve room for the longest text, so that what follows doesn't jump. */}
      {explainer.settings.map(({ value, gives }) => (
        <div key={value} data-shown={false}>
          <Result
            explainer={explainer}
            value={value}
            reading={gives}
            verdict={prediction ? { value, answer: gives, isRight: false } : undefined}
          />
        </div>
      ))}
    </div>
  );
}

interface ResultProps {
  readonly explainer: Explainer;
  readonly value: string;
  readonly reading: string;
  /** Said of a stop that the chapter doesn't explain. */
  readonly outcome?: string;
  readonly verdict?: Verdict;
}

function Result({ explainer: { gauge, question, settings }, value, reading, outcome, verdict }: ResultProps) {
  const t = useMessages(figureMessages);
  const translate = useTranslate();
  const because = settings.find((setting) => setting.value === value)?.because;
  const reason = because ? translate(because) : outcome;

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
