import { hasPicture } from '../../../course/figures';
import type { Millis } from '../../../world/time';
import { Figure } from './Figure';
import { OutputQuestion } from './OutputQuestion';
import type { FigureState } from './use-figure';
import { useNameColours } from './use-name-colours';

interface Props {
  readonly figure: FigureState;
  readonly isKnobLocked?: boolean;
  /** Goes on from a moment in the terminal. Without it, that isn't offered. */
  readonly onOpen?: (position: Millis) => void;
}

/** An explainer as a figure if its mechanism is drawn, and otherwise as commands with their output. */
export function ExplainerView({ onOpen, ...props }: Props) {
  useNameColours(props.figure.ref);

  if (hasPicture(props.figure.explainer)) return <Figure {...props} onOpen={onOpen} />;

  return <OutputQuestion {...props} onOpen={onOpen && (() => onOpen(Number.POSITIVE_INFINITY))} />;
}
