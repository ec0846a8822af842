/** Where two lines must have the same value, changing either one passes the check. Only the task can tell which is wrong. */
import { isCommand, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Edit } from './edit';
import type { Task } from './task';
import { differingValues, hasValue, namesIn, renamed } from './tokens';

/** A shorter value is found in any text. */
const TELLING_LENGTH = 3;

const valuesOf = ({ kind, word }: Edit) =>
  kind === 'change' && word ? differingValues(word.from, word.to) : undefined;

function replacing(lines: readonly Line[], from: string, to: string, score: number): Edit {
  const replaced = new Map(lines.map((line) => [line, { ...line, command: renamed(line.command, from, to) }]));
  return { kind: 'change', score, line: lines[0], replaced, word: { from, to } };
}

export class Agreements {
  constructor(
    private readonly work: readonly PlayedLine[],
    private readonly task: Task,
  ) {}

  /** Where the solution has one value and the student two of their own, it is enough to make those the same. */
  between(guided: readonly Edit[]): Edit[] {
    const chosen = guided.flatMap((edit) => {
      const [own = '', wanted] = valuesOf(edit) ?? [];
      return own.length >= TELLING_LENGTH && !this.task.gives(own) ? { edit, own, wanted } : [];
    });
    return chosen.flatMap(({ edit, own, wanted }, at) => {
      const other = chosen.slice(0, at).find((each) => each.wanted === wanted && each.own !== own);
      const lines = [...(edit.replaced?.keys() ?? [])].filter(({ command }) => hasValue(command, own));
      return other && lines.length > 0 ? replacing(lines, own, other.own, Math.max(edit.score, other.edit.score)) : [];
    });
  }

  /** The opposite of an edit: the lines that have its new value get the old one. Undefined if the task is on the edit's side. */
  oppositeOf(edit: Edit): Edit | undefined {
    const [from, to] = valuesOf(edit) ?? [];
    if (from === undefined || to === undefined) return undefined;
    if ((edit.isFromSolution && this.task.gives(to)) || this.#prescribed(edit) === 'to') return undefined;
    const others = this.work
      .filter(({ line, status, hasEffect }) => isCommand(line) && (hasEffect || status !== 0))
      .map(({ line }) => line)
      .filter((line) => !edit.replaced?.has(line) && hasValue(line.command, to));
    return others.length > 0 ? replacing(others, to, from, edit.score) : undefined;
  }

  /** Of two opposite edits that both work, the one towards the task. If that is silent, the likelier one, which blames neither side. */
  choose(edit: Edit, opposite: Edit): { readonly isOpposite: boolean; readonly chosen: Edit } {
    if (this.#prescribed(edit) === 'from') return { isOpposite: true, chosen: opposite };
    const isOpposite = this.#supportOf(opposite) > this.#supportOf(edit);
    const [kept, other] = isOpposite ? [opposite, edit] : [edit, opposite];
    const [from = '', to = ''] = valuesOf(kept) ?? [];
    return { isOpposite, chosen: { ...kept, word: { from, to }, disagreesWith: other.line } };
  }

  /** How many lines have an edit's new value, or one that differs from it only in its digits, as on other nodes. */
  #supportOf(edit: Edit): number {
    const shapeOf = (text: string) => text.replace(/\d/g, '0');
    const [, to = ''] = valuesOf(edit) ?? [];
    const count = (fits: (command: string) => boolean) => this.work.filter(({ line }) => fits(line.command)).length;
    return count((command) => hasValue(command, to)) + count((command) => hasValue(shapeOf(command), shapeOf(to)));
  }

  /** The side of an edit that the task gives: as a whole setting, as a value, or as the name in which they differ. */
  #prescribed(edit: Edit): 'from' | 'to' | undefined {
    const { from = '', to = '' } = edit.word ?? {};
    for (const pair of [[from, to], valuesOf(edit), differingValues(from, to, namesIn)]) {
      const [hasFrom, hasTo] = (pair ?? []).map((text) => text.length >= TELLING_LENGTH && this.task.gives(text));
      if (hasFrom !== hasTo) return hasTo ? 'to' : 'from';
    }
    return undefined;
  }
}
