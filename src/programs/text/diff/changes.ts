/** Lines from `from` to before `to` of the old text that became those of the new one. */
export interface Change {
  readonly from: number;
  readonly to: number;
  readonly newFrom: number;
  readonly newTo: number;
}

/**
 * The fewest changes that make one list of lines the other: Myers' algorithm, whose furthest paths are kept for the way
 * back. Lines are compared by what `key` makes of them.
 */
export function changesBetween(old: readonly string[], recent: readonly string[]): Change[] {
  let start = 0;
  while (start < old.length && start < recent.length && old[start] === recent[start]) start++;
  let end = 0;
  while (end < old.length - start && end < recent.length - start && old.at(-1 - end) === recent.at(-1 - end)) end++;
  const a = old.slice(start, old.length - end);
  const b = recent.slice(start, recent.length - end);
  const kept = commonLines(a, b);
  const changes: Change[] = [];
  let i = 0;
  let j = 0;
  for (const [x, y] of [...kept, [a.length, b.length] as const]) {
    if (x > i || y > j) changes.push({ from: start + i, to: start + x, newFrom: start + j, newTo: start + y });
    i = x + 1;
    j = y + 1;
  }
  return slid(changes, old, recent);
}

type Pair = [number, number];

/** The search costs the square of the changes: beyond so many it goes on from the best place so far, as diff's does. */
const EDITS_MAX = 1_000;

/** Pairs of places at which both have the same line. */
function commonLines(a: readonly string[], b: readonly string[]): Pair[] {
  // Of long texts, lines that the other one lacks are left out first.
  const candidates = (own: readonly string[], other: ReadonlySet<string>) =>
    [...own.keys()].filter((at) => a.length + b.length <= EDITS_MAX || other.has(own[at] as string));
  let [left, right] = [candidates(a, new Set(b)), candidates(b, new Set(a))];
  const pairs: Pair[] = [];
  while (left.length > 0 && right.length > 0) {
    const { paths, end } = search(
      left.map((at) => a[at] as string),
      right.map((at) => b[at] as string),
    );
    for (const [x, y] of wayBack(paths, end)) pairs.push([left[x] as number, right[y] as number]);
    [left, right] = [left.slice(end[0]), right.slice(end[1])];
  }
  return pairs;
}

/** `paths[edits][inserted]`: how far in the old text one gets with so many edits, of which so many insert a line. */
function search(a: readonly string[], b: readonly string[]): { paths: Int32Array[]; end: Pair } {
  const paths: Int32Array[] = [];
  for (let edits = 0; ; edits++) {
    const before = paths.at(-1);
    const furthest = new Int32Array(edits + 1);
    paths.push(furthest);
    let end: Pair = [0, 0];
    for (let inserted = edits; inserted >= 0; inserted--) {
      const diagonal = edits - 2 * inserted;
      let x = Math.max(before?.[inserted - 1] ?? 0, (before?.[inserted] ?? -1) + 1);
      while (x < a.length && a[x] === b[x - diagonal]) x++;
      furthest[inserted] = x;
      if (x <= a.length && x - diagonal <= b.length && 2 * x - diagonal > end[0] + end[1]) end = [x, x - diagonal];
    }
    if (edits === EDITS_MAX || (end[0] === a.length && end[1] === b.length)) return { paths, end };
  }
}

function wayBack(paths: readonly Int32Array[], [x, y]: Pair): Pair[] {
  const pairs: Pair[] = [];
  for (let edits = paths.length - 1; edits >= 0; edits--) {
    const inserted = (edits - x + y) / 2;
    const [afterInsertion, afterDeletion] = [
      paths[edits - 1]?.[inserted - 1] ?? 0,
      (paths[edits - 1]?.[inserted] ?? -1) + 1,
    ];
    while (x > Math.max(afterInsertion, afterDeletion)) pairs.push([--x, --y]);
    if (afterInsertion >= afterDeletion) y--;
    else x--;
  }
  return pairs.reverse();
}

/** A run of lines that could as well have been added or removed further down is shown there, as diff does it. */
function slid(changes: readonly Change[], old: readonly string[], recent: readonly string[]): Change[] {
  return changes.map((change, i) => {
    let { from, to, newFrom, newTo } = change;
    const next = changes[i + 1];
    const limit = next ? next.from : old.length;
    const newLimit = next ? next.newFrom : recent.length;
    if (from === to) {
      while (to < limit && newTo < newLimit && recent[newFrom] === recent[newTo]) {
        from++;
        to++;
        newFrom++;
        newTo++;
      }
    } else if (newFrom === newTo) {
      while (to < limit && newTo < newLimit && old[from] === old[to]) {
        from++;
        to++;
        newFrom++;
        newTo++;
      }
    }
    return { from, to, newFrom, newTo };
  });
}
