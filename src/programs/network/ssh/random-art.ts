// The picture of a fingerprint, known as the drunken bishop. The pictures in random-art.recorded.json fix every detail.
import { sha256Bytes } from '../../../machine/digests';
import { decodeBase64 } from './bytes';
import { bitsOf, kindName, type PublicKey } from './keys';

const WIDTH = 17;
const HEIGHT = 9;
/** The symbol for a square, by its number of visits. */
const SHADES = ' .o+=*BOX@%&#/^';

/** Returns the positions along one axis, from its middle on. Each of the given bits of each byte is a step up or down. */
function track(digest: readonly number[], bits: readonly number[], size: number): number[] {
  const steps = digest.flatMap((byte) => bits.map((bit) => (byte & (1 << bit) ? 1 : -1)));
  const positions = [(size - 1) / 2];
  for (const step of steps) {
    const here = positions.at(-1) as number;
    positions.push(here + step >= 0 && here + step < size ? here + step : here);
  }
  return positions;
}

const border = (label: string) =>
  `+${label.padStart(Math.floor((WIDTH + label.length) / 2), '-').padEnd(WIDTH, '-')}+\n`;

export function randomArt(key: PublicKey): string {
  const digest = sha256Bytes(decodeBase64(key.blob) ?? []);
  const columns = track(digest, [0, 2, 4, 6], WIDTH);
  const path = track(digest, [1, 3, 5, 7], HEIGHT).map((row, at) => row * WIDTH + (columns[at] as number));

  const squares = Array.from({ length: WIDTH * HEIGHT }, (_, square) => {
    if (square === path.at(-1)) return 'E';
    if (square === path[0]) return 'S';
    return SHADES[path.filter((visited) => visited === square).length] ?? SHADES.at(-1);
  });
  const rows = squares.join('').replace(new RegExp(`.{${WIDTH}}`, 'g'), '|$&|\n');
  return border(`[${kindName(key)} ${bitsOf(key)}]`) + rows + border('[SHA256]');
}
