/**
 * Delta debugging: drops halves, then quarters and so on, for as long as the rest is enough. The last items are dropped
 * first. No single item of the result can be left out, unless `isEnough` has given up by answering false.
 */
export async function fewest<T>(items: readonly T[], isEnough: (some: readonly T[]) => Promise<boolean>): Promise<T[]> {
  let kept = [...items];
  const drop = async (part: readonly T[], isNeeded: boolean): Promise<boolean> => {
    const rest = kept.filter((item) => !part.includes(item));
    if (!isNeeded && rest.length > 0 && (await isEnough(rest))) {
      kept = rest;
      return true;
    }
    if (part.length > 1) {
      const middle = Math.floor(part.length / 2);
      // If the second half can go, what is needed must be in the first.
      await drop(part.slice(0, middle), await drop(part.slice(middle), false));
    }
    return false;
  };

  await drop(items, true);

  // An item may have been needed only to make up for an earlier one, which has gone since.
  for (const [at, item] of [...kept.entries()].reverse()) if (items[at] !== item) await drop([item], false);
  return kept;
}
