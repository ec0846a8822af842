import { randomWord } from '../../../kernel/random';
import { holdingItems } from '../../../shell/memory';
import { optionList, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { complain, eachInput, linesOf, quoted, wrongCall } from './common';

/** shuf: shuffles lines with the world's seeded random generator. */
export const shuf = program(
  gnu(
    optionList(
      '-e, --echo',
      'range: -i, --input-range=VALUE',
      'count: -n, --head-count=VALUE',
      unsimulated('-o, --output=VALUE'),
      '-r, --repeat',
      unsimulated('-z, --zero-terminated'),
    ),
  ),
  async (process, options) => {
    let lines: string[] = [];
    // A range isn't written out: one number of a billion is a common wish.
    let numbers: { first: number; length: number } | undefined;
    const range = options.value('range');
    if (range !== undefined) {
      const [, low, high] = /^(\d+)-(\d+)$/.exec(range) ?? [];
      if (low === undefined || high === undefined || Number(high) < Number(low) - 1)
        return complain(process, `invalid input range: ${quoted(range)}`);
      numbers = { first: Number(low), length: Number(high) - Number(low) + 1 };
    } else if (options.has('echo')) lines = [...options.operands];
    else {
      const [, extra] = options.operands;
      if (extra !== undefined) return wrongCall(process, `extra operand ${quoted(extra)}`);
      const status = await eachInput(process, options.operands, async (text) => {
        lines = linesOf(text);
      });
      if (status !== 0) return status;
    }
    const repeats = options.has('repeat');
    const { length } = numbers ?? lines;
    const count = Math.min(Number(options.value('count') ?? Number.POSITIVE_INFINITY), repeats ? 100_000 : length);
    const chosen = process.transact((world) => {
      holdingItems(count);
      const moved = new Map<number, number>();
      const out: string[] = [];
      for (let left = length; out.length < count && left > 0;) {
        const at = randomWord(world) % left;
        const place = moved.get(at) ?? at;
        out.push(numbers ? String(numbers.first + place) : (lines[place] as string));
        if (!repeats) moved.set(at, moved.get(--left) ?? left);
      }
      return out;
    });
    await process.stdout.write(chosen.map((line) => `${line}\n`).join(''));
  },
);
