import type { ExamPlan } from './code';
import { Deck } from './deal-paper';
import type { Kind } from './kind';

/** How much the papers of a class differ. */
export interface Variety {
  /** What a few students tell the others would answer much of their papers. */
  readonly isNarrow: boolean;
}

const CLASS_SIZE = 40;
/** With fewer, the faults of five papers come back in more than a quarter of the others. */
const ENOUGH_FAULTS = 15;
const OVERLAP_MAX = 0.6;

/** The share of its kinds of task that a paper has in common with another, on average. */
export function overlapOf(papers: readonly (readonly Kind[])[]): number {
  const tasks = papers.flat();
  const repeats = tasks.reduce((sum, task) => sum + tasks.filter((other) => other === task).length - 1, 0);
  return repeats / tasks.length / (papers.length - 1);
}

/** For a plan of the current edition. */
export function varietyOf(library: readonly Kind[], plan: ExamPlan): Variety {
  const deck = new Deck(library, plan);
  const papers = Array.from({ length: CLASS_SIZE }, (_, at) => deck.deal(at + 1).kinds);

  return { isNarrow: deck.cards.length < ENOUGH_FAULTS || overlapOf(papers) > OVERLAP_MAX };
}
