/** Pads each number, so that `lun2` sorts before `lun10`. */
const sortKey = (name: string): string => name.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(20, '0'));

/** Orders things by name as a reader would, the same in every browser. */
export function byName(a: { readonly name: string }, b: { readonly name: string }): number {
  const [first, second] = [sortKey(a.name), sortKey(b.name)];
  return first < second ? -1 : Number(first > second);
}
