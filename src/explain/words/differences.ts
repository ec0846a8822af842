import { saveOf } from '../work/saves';
import { isTypo, settingOf, type Token, tokensOf } from './tokens';

/** New text for a part of a command. `from` and `to` are words, or lines of a saved file; one of them may be empty. */
export interface Difference {
  readonly kind: 'typo' | 'value' | 'missing' | 'extra';
  readonly from: string;
  readonly to: string;
  readonly pos: number;
  readonly end: number;
  readonly text: string;
}

export function withDifferences(command: string, differences: readonly Difference[]): string {
  return differences
    .toSorted((one, other) => other.pos - one.pos)
    .reduce((result, { pos, end, text }) => result.slice(0, pos) + text + result.slice(end), command);
}

/** The tokens of one command that the other lacks. Of several equal ones, those with the same neighbours are paired first. */
function surplus(tokens: readonly Token[], others: readonly Token[]): Token[] {
  const free = new Set(others.keys());
  const paired = new Set<Token>();
  for (const needed of [2, 1, 0])
    for (const [at, token] of tokens.entries()) {
      const neighbours = (other: number) =>
        [-1, 1].filter((side) => tokens[at + side]?.key === others[other + side]?.key).length;
      if (paired.has(token)) continue;
      for (const other of free) {
        if (others[other]?.key !== token.key || neighbours(other) < needed) continue;
        free.delete(other);
        paired.add(token);
        break;
      }
    }
  return tokens.filter((token) => !paired.has(token));
}

/** Tokens that follow each other, such as an option and its value. Each option begins a new run. */
function runsOf(some: readonly Token[], all: readonly Token[], isFile: boolean): Token[][] {
  const runs: Token[][] = [];
  for (const token of some) {
    const run = runs.at(-1);
    const follows = run && run.at(-1) === all[all.indexOf(token) - 1];
    if (follows && (isFile || !/^-|=/.test(token.key) || /^(meta|op)$/.test(run[0]?.key ?? ''))) run.push(token);
    else runs.push([token]);
  }
  return runs;
}

const isComment = ({ key }: Token) => key.startsWith('#');

/** What would have to change in a command to make it say what the model does. The order of words is ignored. */
export function differencesOf(command: string, model: string): Difference[] {
  const isFile = saveOf(command) !== undefined;
  const [own, wanted] = [tokensOf(command), tokensOf(model)];
  const extra = new Set(surplus(own, wanted));
  const missing = new Set(surplus(wanted, own));
  const keyAt = (token: Token, all: readonly Token[], side: number) => all[all.indexOf(token) + side]?.key;

  const differences: Difference[] = [];
  const pair = (kind: Difference['kind'], fits: (one: Token, other: Token) => boolean) => {
    for (const other of missing) {
      const one = isFile && isComment(other) ? undefined : [...extra].find((token) => fits(token, other));
      if (!one) continue;
      extra.delete(one);
      missing.delete(other);
      differences.push({ ...one, kind, from: one.text, to: other.text, text: other.text });
    }
  };
  pair('typo', (one, other) => isTypo(one.key, other.key));
  pair('value', (one, other) => settingOf(one) !== undefined && settingOf(one) === settingOf(other));
  pair('value', (one, other) => [-1, 1].every((side) => keyAt(one, own, side) === keyAt(other, wanted, side)));
  pair('value', (one, other) => !isFile && keyAt(one, own, -1) === keyAt(other, wanted, -1) && !/^-|=/.test(other.key));
  pair('value', (one, other) => [one, other].every(({ key }) => key.startsWith('/dev/')));

  const counts = (token: Token) => !isFile || !isComment(token);
  const spanOf = (run: readonly Token[]) => ({ pos: (run[0] as Token).pos, end: (run.at(-1) as Token).end });
  for (const run of runsOf([...missing].filter(counts), wanted, isFile)) {
    const { pos, end } = spanOf(run);
    const to = model.slice(pos, end);
    const before = wanted.slice(0, wanted.indexOf(run[0] as Token));
    const anchor = anchorOf(before, own);
    const at = anchor?.end ?? (isFile ? command.indexOf('\n') : 0);
    const text = isFile ? `\n${to}` : anchor ? ` ${to}` : `${to} `;
    differences.push({ kind: 'missing', from: '', to, pos: at, end: at, text });
  }
  for (const run of runsOf([...extra].filter(counts), own, isFile)) {
    const { pos, end } = spanOf(run);
    differences.push({
      kind: 'extra',
      from: command.slice(pos, end),
      to: '',
      pos: Math.max(pos - 1, 0),
      end,
      text: '',
    });
  }
  return differences;
}

/** The command's token that stands for the last of the model's tokens `before`. */
function anchorOf(before: readonly Token[], own: readonly Token[]): Token | undefined {
  for (const { key } of before.toReversed()) {
    const same = own.filter((token) => token.key === key);
    if (same.length > 0) return same[before.filter((token) => token.key === key).length - 1] ?? same.at(-1);
  }
  return undefined;
}
