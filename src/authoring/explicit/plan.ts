/** Pairs each paragraph of an exercise with its steps, by the Markdown's structure alone. */
import { withoutMarks } from './marks';
import type { Cell, ExerciseStep } from './model';

/** A heading, a paragraph, a list item or a table's row. */
export interface PlanItem {
  readonly text: string;
  readonly isHeading: boolean;
  readonly line: number;
  readonly lastLine: number;
  /** Those within it, and those of the blocks that follow it. */
  readonly steps: ExerciseStep[];
}

const HEADING = /^#{1,6} /;
const ITEM = /^\s*([-*+] |\d+[.)] |\||#{1,6} )/;
/** An empty line, a rule or an underline. */
const WORDLESS = /^[\s>|:=*_-]*$/;

function itemsIn({ line: first, lines, steps }: Cell): PlanItem[] {
  const spans: { from: number; to: number }[] = [];

  for (const [at, text] of lines.entries()) {
    if (WORDLESS.test(text)) continue;

    const last = spans.at(-1);
    if (last?.to === at - 1 && !ITEM.test(text) && !HEADING.test(lines[last.to] ?? '')) last.to = at;
    else spans.push({ from: at, to: at });
  }

  return spans.map(({ from, to }) => {
    const text = withoutMarks(lines.slice(from, to + 1).join('\n')).trim();
    const line = first + from;
    const lastLine = first + to;
    const own = steps.filter((step) => step.form !== 'sentence' && step.line >= line && step.line <= lastLine);

    return { text: text.replace(HEADING, ''), isHeading: HEADING.test(text), line, lastLine, steps: own };
  });
}

export function planOf(cells: readonly Cell[]): PlanItem[] {
  const items: PlanItem[] = [];

  for (const cell of cells) {
    const { kind, line, steps } = cell;
    const last = items.at(-1);

    if (kind === 'prose') items.push(...itemsIn(cell));
    else if (last) last.steps.push(...steps);
    else items.push({ text: '', isHeading: false, line, lastLine: line - 1, steps: [...steps] });
  }
  return items;
}
