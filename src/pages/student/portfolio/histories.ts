const isSame = (a: object, b: object) => String(Object.entries(a).sort()) === String(Object.entries(b).sort());

/** Joins two lists of flat entries that have no ids. An entry occurs as often as in the list that has more of it. */
export function mergeHistories<T extends object>(ours: readonly T[], theirs: readonly T[]): T[] {
  const added = [...theirs];
  for (const entry of ours) {
    const at = added.findIndex((other) => isSame(entry, other));
    if (at >= 0) added.splice(at, 1);
  }
  return [...ours, ...added];
}
