import { Fragment } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { Knob } from './Knob';
import { figureMessages } from './messages';
import styles from './output-question.module.css';
import { transcriptOf } from './transcript';
import type { FigureState } from './use-figure';

interface Props {
  readonly figure: FigureState;
  readonly isKnobLocked?: boolean;
  /** Goes on from the last command in the terminal. Without it, that isn't offered. */
  readonly onOpen?: () => void;
}

/** An explainer without a picture: a choice, and the commands that it leads to, with what they printed. */
export function OutputQuestion({ figure, isKnobLocked = false, onOpen }: Props) {
  const t = useMessages(figureMessages);
  const translate = useTranslate();
  const { explainer, value, run, failure, isCovered } = figure;
  const isWaiting = figure.isNear && !run && !failure;
  const lines = transcriptOf(explainer, value, isCovered ? undefined : run?.outputs, t);

  return (
    <section
      ref={figure.ref}
      className={styles.question}
      aria-label={translate(explainer.title)}
      aria-busy={isWaiting}
      data-output-question={explainer.id}
    >
      <Knob explainer={explainer} value={value} onTurn={figure.turnTo} isLocked={isKnobLocked} />

      <div className={styles.transcript} data-transcript>
        {lines.map(({ text, isChosen, output }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity but their position
          <Fragment key={at}>
            <code data-chosen={isChosen}>{text}</code>
            {output && <samp lang="en">{output}</samp>}
          </Fragment>
        ))}
      </div>

      <div className={styles.footer}>
        {isWaiting && (
          <span className={styles.waiting}>
            <span className="spinner" /> {t.simulating}
          </span>
        )}

        {failure && (
          <span role="alert">
            <span title={failure.message}>{t.failed}</span>{' '}
            <button type="button" className="button" onClick={figure.retry}>
              {t.retry}
            </button>
          </span>
        )}

        {onOpen && run && !isCovered && (
          <button type="button" className="quiet-button" onClick={onOpen}>
            {t.openInTerminal}
          </button>
        )}
      </div>
    </section>
  );
}
