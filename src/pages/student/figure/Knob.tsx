import { useId } from 'react';
import { stopsOf } from '../../../course/figures';
import type { Explainer, Stop } from '../../../course/schema';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { KnobMarks } from './KnobMarks';
import styles from './knob.module.css';
import { figureMessages } from './messages';
import type { Tried } from './outcome';

interface Props {
  readonly explainer: Explainer;
  readonly value: string;
  readonly onTurn: (value: string) => void;
  readonly isLocked: boolean;
  /** The stops whose results the reader has seen. They leave marks on a slider. */
  readonly tried?: ReadonlyMap<string, Tried>;
}

/** A figure's one setting: a slider for an amount, and otherwise a row of choices. */
export function Knob({ explainer, value, onTurn, isLocked, tried }: Props) {
  const t = useMessages(figureMessages);
  const translate = useTranslate();
  const id = useId();

  const stops = stopsOf(explainer);
  const at = stops.findIndex((stop) => stop.value === value);
  const labels = stops.map(({ label }: Stop) => (typeof label === 'string' ? label : translate(label)) || t.nothing);

  return (
    <div className={styles.knob} data-knob>
      <span id={id}>
        <InlineCode text={translate(explainer.knob)} />
      </span>

      {explainer.control === 'slider' ? (
        <div className={styles.slider}>
          <div className={styles.track}>
            {tried && <KnobMarks explainer={explainer} tried={tried} />}
            <input
              type="range"
              max={stops.length - 1}
              value={at}
              disabled={isLocked}
              aria-labelledby={id}
              aria-valuetext={labels[at]}
              onChange={({ target }) => onTurn(stops[target.valueAsNumber]?.value ?? value)}
            />
          </div>
          {/* Each label takes room, so that the track keeps its length under the pointer. */}
          <strong aria-hidden="true">
            {stops.map((stop, each) => (
              <span key={stop.value} data-shown={each === at}>
                {labels[each]}
              </span>
            ))}
          </strong>
        </div>
      ) : (
        <div className={styles.choices} role="radiogroup" aria-labelledby={id}>
          {stops.map((stop, each) => (
            <label key={stop.value}>
              <input
                type="radio"
                name={id}
                checked={each === at}
                disabled={isLocked}
                onChange={() => onTurn(stop.value)}
              />
              {labels[each]}
            </label>
          ))}
        </div>
      )}
    </div>
  );
}
