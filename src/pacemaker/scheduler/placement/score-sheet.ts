import type { Node } from '../model/resource';
import { addScores, INFINITY } from '../model/score';
import type { Score, ScoreTerm, Source } from './terms';

/** Returns the amount to apply to a node, or undefined to leave the node unchanged. `score` is its current score. */
export type Amounts = (node: Node, score: number) => number | undefined;

/** Scores by node index; undefined for a node that is not allowed. */
type Row = readonly (number | undefined)[];

interface Entry {
  readonly before: ScoreSheet;
  readonly source: Source;
  readonly amounts: Row;
  readonly replaces: boolean;
}

/**
 * A resource's scores on its allowed nodes. A sheet is immutable: each change returns a new sheet linked to the
 * previous one. This lets placement try a change and discard it, keep snapshots for the report, and list each score's
 * terms.
 */
export class ScoreSheet {
  private constructor(
    private readonly nodes: readonly Node[],
    private readonly scores: Row,
    private readonly entry: Entry | null,
  ) {}

  /** Creates a sheet with no allowed nodes. */
  static blank(nodes: readonly Node[]): ScoreSheet {
    return new ScoreSheet(
      nodes,
      nodes.map(() => undefined),
      null,
    );
  }

  on(node: Node): number | undefined {
    return this.scores[node.index];
  }

  /** A node's score, or -INFINITY if the node is not allowed. */
  scoreOn(node: Node): number {
    return this.scores[node.index] ?? -INFINITY;
  }

  get candidates(): Node[] {
    return this.nodes.filter((node) => this.scores[node.index] !== undefined);
  }

  /** Adds amounts to the scores of the allowed nodes. */
  add(source: Source, amounts: Amounts): ScoreSheet {
    return this.enter(source, amounts, 'add');
  }

  /** Like `add`, but also makes any node that receives an amount an allowed node. */
  admit(source: Source, amounts: Amounts): ScoreSheet {
    return this.enter(source, amounts, 'admit');
  }

  /** Replaces the scores of the allowed nodes, even infinite ones. */
  set(source: Source, amounts: Amounts): ScoreSheet {
    return this.enter(source, amounts, 'set');
  }

  ban(source: Source, where: (node: Node) => boolean): ScoreSheet {
    return this.add(source, (node) => (where(node) ? -INFINITY : undefined));
  }

  explain(node: Node): Score {
    const terms: ScoreTerm[] = [];
    for (let entry = this.entry; entry; entry = entry.before.entry) {
      const { source, amounts, replaces } = entry;
      const value = amounts[node.index];
      if (value !== undefined && (value !== 0 || replaces))
        terms.push({ kind: source.kind, from: source.from, other: source.other, value, replaces });
    }
    return { node, value: this.scoreOn(node), terms: terms.reverse() };
  }

  private enter(source: Source, amountOn: Amounts, mode: 'add' | 'admit' | 'set'): ScoreSheet {
    let scores: (number | undefined)[] | undefined;
    let amounts: (number | undefined)[] | undefined;
    for (const node of this.nodes) {
      const score = this.scores[node.index];
      const amount = score === undefined && mode !== 'admit' ? undefined : amountOn(node, score ?? 0);
      if (amount === undefined) continue;
      scores ??= this.scores.slice();
      amounts ??= new Array(scores.length);
      scores[node.index] = mode === 'set' ? amount : addScores(score ?? 0, amount);
      amounts[node.index] = amount;
    }
    if (!scores || !amounts) return this;
    return new ScoreSheet(this.nodes, scores, { before: this, source, amounts, replaces: mode === 'set' });
  }
}
