import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { linesOf, openText } from '../../system/coreutils/common';
import { type Change, changesBetween } from './changes';

const HINT = "diff3: Try 'diff3 --help' for more information.\n";
const HELP = 'Usage: diff3 [OPTION]... MYFILE OLDFILE YOURFILE\nCompare three files line by line.\n';

/** A range of lines, without its end. */
type Span = readonly [number, number];

/** Lines that aren't the same in all three: where they stand in mine, the old and yours. */
interface Hunk {
  readonly spans: readonly [Span, Span, Span];
  /** Which one differs from both others; null: all do. */
  readonly odd: 0 | 1 | 2 | null;
}

/** Changes of either side that touch each other in the old text are one hunk. */
export function hunksOf(texts: readonly (readonly string[])[]): Hunk[] {
  const [mine, old, yours] = texts as [string[], string[], string[]];
  const sides: readonly [Change[], Change[]] = [changesBetween(old, mine), changesBetween(old, yours)];
  const next: [number, number] = [0, 0];
  /** How much longer each side has become so far. */
  const grown: [number, number] = [0, 0];
  const hunks: Hunk[] = [];
  for (;;) {
    const [a, b] = [sides[0][next[0]], sides[1][next[1]]];
    const first = a && (!b || a.from <= b.from) ? a : b;
    if (!first) return hunks;
    const { from } = first;
    let { to } = first;
    const before: readonly [number, number] = [...grown];
    const taken: [boolean, boolean] = [false, false];
    for (let goesOn = true; goesOn;) {
      goesOn = false;
      for (const side of [0, 1] as const) {
        const change = sides[side][next[side]];
        if (!change || change.from > to) continue;
        to = Math.max(to, change.to);
        grown[side] += change.newTo - change.newFrom - (change.to - change.from);
        next[side]++;
        taken[side] = true;
        goesOn = true;
      }
    }
    const spanOf = (side: 0 | 1): Span => [from + before[side], to + grown[side]];
    const spans: Hunk['spans'] = [spanOf(0), [from, to], spanOf(1)];
    const text = (at: 0 | 2) => (texts[at] as string[]).slice(...spans[at]).join('\n');
    const isSame = spans[0][1] - spans[0][0] === spans[2][1] - spans[2][0] && text(0) === text(2);
    hunks.push({ spans, odd: !taken[1] ? 0 : !taken[0] ? 2 : isSame ? 1 : null });
  }
}

function listed(texts: readonly (readonly string[])[], hunks: readonly Hunk[]): string {
  let out = '';
  for (const { spans, odd } of hunks) {
    out += `====${odd === null ? '' : odd + 1}\n`;
    // Of two that are the same only the second one is shown.
    const hidden = odd === null ? -1 : odd === 0 ? 1 : 0;
    for (const at of odd === 1 ? ([0, 2, 1] as const) : ([0, 1, 2] as const)) {
      const [from, to] = spans[at];
      const place = from === to ? `${from}a` : to - from === 1 ? `${to}c` : `${from + 1},${to}c`;
      out += `${at + 1}:${place}\n`;
      if (at !== hidden) for (const line of (texts[at] as string[]).slice(from, to)) out += `  ${line}\n`;
    }
  }
  return out;
}

/** My text with your changes in it; where both changed the same lines in another way, both stand there. */
function merged(texts: readonly (readonly string[])[], hunks: readonly Hunk[], labels: readonly string[]): string[] {
  const [mine] = texts as [string[]];
  const out: string[] = [];
  let at = 0;
  const part = (which: 0 | 1 | 2, { spans }: Hunk) => (texts[which] as string[]).slice(...spans[which]);
  for (const hunk of hunks) {
    const [from, to] = hunk.spans[0];
    out.push(...mine.slice(at, from));
    at = to;
    if (hunk.odd === 0) out.push(...part(0, hunk));
    else if (hunk.odd === 2) out.push(...part(2, hunk));
    else if (hunk.odd === 1) {
      out.push(`<<<<<<< ${labels[1]}`, ...part(1, hunk), '=======', ...part(2, hunk), `>>>>>>> ${labels[2]}`);
    } else {
      out.push(`<<<<<<< ${labels[0]}`, ...part(0, hunk), `||||||| ${labels[1]}`, ...part(1, hunk));
      out.push('=======', ...part(2, hunk), `>>>>>>> ${labels[2]}`);
    }
  }
  return [...out, ...mine.slice(at)];
}

/** diff3: what two have made of the same file. */
export const diff3 = program(
  {
    options: optionList('-m, --merge', '-L, --label=LABEL', harmless('-a, --text'), '-v, --version', '--help'),
    usage: HINT,
    status: 2,
    answers: { help: HELP, version: 'diff3 (GNU diffutils) 3.7\n' },
  },
  async (process, given) => {
    const { operands } = given;
    if (operands.length !== 3) {
      const message =
        operands.length < 3
          ? `missing operand after '${operands.at(-1) ?? 'diff3'}'`
          : `extra operand '${operands[3]}'`;
      await process.stderr.write(`diff3: ${message}\n${HINT}`);
      return 2;
    }
    const texts: string[][] = [];
    for (const name of operands) {
      const text = await openText(process, name);
      if (text === undefined) return 2;
      texts.push(linesOf(text));
    }
    const hunks = hunksOf(texts);
    if (!given.has('merge')) return process.stdout.write(listed(texts, hunks));
    const labels = operands.map((name, at) => given.values('label')[at] ?? name);
    const lines = merged(texts, hunks, labels);
    await process.stdout.write(lines.map((line) => `${line}\n`).join(''));
    return hunks.some(({ odd }) => odd === null || odd === 1) ? 1 : 0;
  },
);
