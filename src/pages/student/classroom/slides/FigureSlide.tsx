import { useEffect, useEffectEvent } from 'react';
import { hasPicture } from '../../../../course/figures';
import type { Explainer } from '../../../../course/schema';
import { Caption } from '../../figure/Caption';
import { ExplainerView } from '../../figure/ExplainerView';
import { useFigure } from '../../figure/use-figure';
import styles from './slide.module.css';

interface Props {
  readonly explainer: Explainer;
  /** The setting that the remote has come to. */
  readonly value: string;
  readonly isPlayed: boolean;
}

/** A figure on the projector. Each setting waits for the class to predict it, and the knob also turns by hand. */
export function FigureSlide({ explainer, value, isPlayed }: Props) {
  const figure = useFigure(explainer, {
    initial: value,
    covered: isPlayed || hasPicture(explainer) ? undefined : value,
    isAwaited: !isPlayed,
  });

  const show = useEffectEvent((setting: string, plays: boolean) => {
    figure.turnTo(setting);
    if (plays) figure.play();
    else figure.playhead.seek(0);
  });
  useEffect(() => show(value, isPlayed), [value, isPlayed]);

  return (
    <div className={styles.figure}>
      <ExplainerView figure={figure} />
      <Caption figure={figure} />
    </div>
  );
}
