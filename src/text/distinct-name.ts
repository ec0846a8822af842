import { shortened, textWidth } from './width';

/** Whether a shortened name could also stand for another name. */
export function couldMean(brief: string, other: string): boolean {
  const kept = brief.replace(/^…|…$/g, '');
  if (!brief.startsWith('…')) return brief.endsWith('…') ? other.startsWith(kept) : other === kept;

  return brief.endsWith('…') ? other.includes(kept) : other.endsWith(kept);
}

/** As much of a name as fits. Where the preferred end is that of one of its `peers` too, a part that tells them apart. */
export function distinctName(
  name: string,
  peers: readonly string[],
  width: number,
  fontSize: number,
  keeps: 'start' | 'end' = 'start',
): string {
  const isDistinct = (brief: string) => peers.every((peer) => peer === name || !couldMean(brief, peer));

  const preferred = shortened(name, width, fontSize, keeps);
  if (isDistinct(preferred)) return preferred;

  const opposite = shortened(name, width, fontSize, keeps === 'start' ? 'end' : 'start');
  if (isDistinct(opposite)) return opposite;

  // A word of its own reads best, and needs no ellipsis before it.
  const words = name.split(/[-_./: ]/).filter((word) => peers.every((peer) => peer === name || !peer.includes(word)));
  const word = words.find((each) => textWidth(each, fontSize) <= width);
  if (word) return textWidth(`…${word}…`, fontSize) <= width ? `…${word}…` : word;

  const letters = [...name];
  for (let at = letters.length - 1; at > 0; at--) {
    const middle = shortened(`…${letters.slice(at).join('')}`, width, fontSize);
    if (middle.endsWith('…') && isDistinct(middle)) return middle;
  }
  return preferred;
}
