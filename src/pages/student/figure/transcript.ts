import type { Explainer } from '../../../course/schema';
import type { FigureMessages } from './messages';
import { readableLine, scriptLines } from './script-lines';

const KNOB = '{{knob}}';

interface Line {
  readonly text: string;
  /** The reader's choice is in this line. */
  readonly isChosen: boolean;
  readonly output?: string;
}

/** The lines of `play` with their `outputs`, after those of `prepare` that the reader's choice changes. */
export function transcriptOf(
  { prepare, play }: Explainer,
  value: string,
  outputs: readonly string[] | undefined,
  t: FigureMessages,
): Line[] {
  const linesIn = (script: string) =>
    script.split('\n').flatMap((template) =>
      scriptLines(template, value).map((line) => ({
        text: readableLine(line, t),
        isChosen: template.includes(KNOB),
      })),
    );

  const prepared = linesIn(prepare).filter(({ isChosen }) => isChosen);
  const played = linesIn(play).map((line, at) => ({ ...line, output: outputs?.[at] }));

  return [...prepared, ...played];
}
