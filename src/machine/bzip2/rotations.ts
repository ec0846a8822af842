/** Sorts the rotations of a block in linear time, since the scheduler compresses its input at every transition. */

const at = (list: Int32Array, index: number) => list[index] as number;

/** Returns the start offsets of a block's rotations, in sorted order of the rotations. */
export function sortedRotations(block: Uint8Array): Int32Array {
  const { length } = block;
  const twice = new Int32Array(2 * length);
  twice.set(block);
  twice.set(block, length);
  // In the lexicographically smallest rotation, sorting the suffixes also sorts the rotations.
  const first = leastRotation(twice, length);
  const order = suffixArray(twice.subarray(first, first + length), 256);
  for (let index = 0; index < length; index++) {
    const start = at(order, index) + first;
    order[index] = start < length ? start : start - length;
  }
  return order;
}

function leastRotation(twice: Int32Array, length: number): number {
  let best = 0;
  let rival = 1;
  let matched = 0;
  while (rival < length && matched < length) {
    const difference = at(twice, best + matched) - at(twice, rival + matched);
    if (difference === 0) matched++;
    else {
      if (difference < 0) rival += matched + 1;
      else {
        best = Math.max(best + matched + 1, rival);
        rival = best + 1;
      }
      matched = 0;
    }
  }
  return best;
}

/** Induced sorting (Nong, Zhang and Chan, 2009). A valley is a suffix that is smaller than both of its neighbours. */
function suffixArray(text: Int32Array, alphabet: number): Int32Array {
  const { length } = text;
  const order = new Int32Array(length);
  if (length < 2) return order;
  const rising = new Uint8Array(length);
  const bounds = new Int32Array(alphabet + 1);
  let valleys = new Int32Array(length >> 1);
  let firstValley = valleys.length;
  for (let index = length - 1; index >= 0; index--) {
    const symbol = at(text, index);
    bounds[symbol + 1] = at(bounds, symbol + 1) + 1;
    if (index === length - 1) continue;
    const next = at(text, index + 1);
    if (symbol < next || (symbol === next && rising[index + 1] === 1)) rising[index] = 1;
    else if (rising[index + 1] === 1) valleys[--firstValley] = index + 1;
  }
  valleys = valleys.subarray(firstValley);
  for (let symbol = 0; symbol < alphabet; symbol++) bounds[symbol + 1] = at(bounds, symbol + 1) + at(bounds, symbol);

  const induceFrom = (seeds: Int32Array) => {
    order.fill(-1);
    let free = bounds.slice(1);
    for (let index = seeds.length - 1; index >= 0; index--)
      order[--(free[at(text, at(seeds, index))] as number)] = at(seeds, index);
    free = bounds.slice();
    order[(free[at(text, length - 1)] as number)++] = length - 1;
    for (let index = 0; index < length; index++) {
      const start = at(order, index) - 1;
      if (start >= 0 && rising[start] === 0) order[(free[at(text, start)] as number)++] = start;
    }
    free = bounds.slice(1);
    for (let index = length - 1; index >= 0; index--) {
      const start = at(order, index) - 1;
      if (start >= 0 && rising[start] === 1) order[--(free[at(text, start)] as number)] = start;
    }
  };

  // The first pass sorts the substrings between valleys. Their ranks form a shorter text, whose suffix array gives the
  // order of the valleys.
  induceFrom(valleys);
  const numbers = new Int32Array(length).fill(-1);
  for (let number = 0; number < valleys.length; number++) numbers[valleys[number] as number] = number;
  const ranks = new Int32Array(valleys.length);
  let rank = -1;
  let previous = 0;
  let previousSize = 0;
  for (let index = 0; index < length; index++) {
    const start = at(order, index);
    const number = at(numbers, start);
    if (number < 0) continue;
    const size = (valleys[number + 1] ?? length) - start + 1;
    let same = size === previousSize ? 0 : -1;
    while (same >= 0 && same < size && text[start + same] === text[previous + same]) same++;
    if (same < size) rank++;
    ranks[number] = rank;
    previous = start;
    previousSize = size;
  }
  const sorted = suffixArray(ranks, rank + 1);
  for (let index = 0; index < sorted.length; index++) sorted[index] = at(valleys, at(sorted, index));
  induceFrom(sorted);
  return order;
}
