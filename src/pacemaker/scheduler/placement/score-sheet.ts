import type { Node } from '../model/resource';
import { addScores, INFINITY } from '../model/score';
import type { Score, ScoreTerm, Source } from './terms';

/** An amount for each node, or undefined to leave its score alone. `score` is what the node has so far. */
export type Amounts = (node: Node, score: number) => number | undefined;

/** By node index; undefined where the node is no candidate. */
type Row = readonly (number | undefined)[];

interface Entry {
  readonly before: ScoreSheet;
  readonly source: Source;
  readonly amounts: Row;
  readonly replaces: boolean;
}

/**
 * A resource's scores on its candidate nodes. A sheet never changes: an entry gives a new sheet that remembers the old
 * one. So a term can be tried and dropped, a report can hold on to a moment, and each score can list its terms.
 */
export class ScoreSheet {
  private constructor(
    private readonly nodes: readonly Node[],
    private readonly scores: Row,
    private readonly entry: Entry | null,
  ) {}

  /** Without candidates. */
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

  /** Counts a node that is no candidate as banned. */
  scoreOn(node: Node): number {
    return this.scores[node.index] ?? -INFINITY;
  }

  get candidates(): Node[] {
    return this.nodes.filter((node) => this.scores[node.index] !== undefined);
  }

  /** Adds to the scores of the candidates. */
  add(source: Source, amounts: Amounts): ScoreSheet {
    return this.enter(source, amounts, 'add');
  }

  /** Like `add`, but any node that gets an amount becomes a candidate. */
  admit(source: Source, amounts: Amounts): ScoreSheet {
    return this.enter(source, amounts, 'admit');
  }

  /** Overrules the scores of the candidates, even infinite ones. */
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
      amounts ??= this.scores.slice().fill(undefined);
      scores[node.index] = mode === 'set' ? amount : addScores(score ?? 0, amount);
      amounts[node.index] = amount;
    }
    if (!scores || !amounts) return this;
    return new ScoreSheet(this.nodes, scores, { before: this, source, amounts, replaces: mode === 'set' });
  }
}
