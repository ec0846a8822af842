/** The true width of a name, by which a layout knows whether it is whole. e2e/whole-names.e2e.ts compares it with the font. */

const FIRST_CODE = 32;
/** The advances of printable ASCII in Pretendard, in hundredths of an em and rounded up. */
const ADVANCES = {
  400: [
    26, 26, 38, 60, 61, 87, 61, 21, 35, 35, 48, 63, 26, 44, 26, 34, 60, 44, 59, 62, 63, 60, 62, 56, 61, 62, 26, 26, 63,
    63, 63, 48, 88, 65, 62, 70, 69, 57, 56, 71, 71, 25, 52, 63, 54, 86, 72, 73, 61, 73, 61, 61, 62, 71, 65, 92, 62, 64,
    60, 35, 34, 35, 45, 43, 47, 54, 60, 53, 60, 56, 34, 58, 57, 22, 22, 52, 22, 84, 56, 57, 58, 58, 35, 50, 34, 56, 53,
    78, 52, 53, 52, 35, 31, 35, 63,
  ],
  700: [
    24, 31, 38, 63, 63, 96, 65, 20, 40, 40, 54, 66, 29, 45, 29, 38, 67, 47, 62, 64, 66, 63, 65, 58, 65, 65, 29, 29, 66,
    66, 66, 54, 88, 72, 64, 73, 71, 59, 57, 74, 72, 27, 55, 67, 55, 89, 71, 76, 63, 76, 64, 63, 65, 71, 72, 100, 69, 70,
    65, 40, 38, 40, 47, 46, 48, 56, 62, 57, 62, 58, 37, 61, 61, 26, 26, 56, 26, 88, 60, 59, 61, 61, 40, 54, 38, 60, 57,
    82, 56, 57, 55, 40, 36, 40, 66,
  ],
} as const;

/** Room is made for names up to this length. A longer one may be shortened. */
export const WHOLE_UP_TO = 20;

/** In CSS px. The font is variable, so other weights lie between the two. Any other letter counts as a square. */
export function nameWidth(name: string, weight = 400, fontSize = 14): number {
  const boldness = (weight - 400) / 300;
  let hundredths = 0;

  for (const letter of name) {
    const at = letter.charCodeAt(0) - FIRST_CODE;
    hundredths += (1 - boldness) * (ADVANCES[400][at] ?? 100) + boldness * (ADVANCES[700][at] ?? 100);
  }
  return Math.ceil((hundredths * fontSize) / 100);
}

/** The room that is made for a name. */
export const roomForName: typeof nameWidth = (name, ...font) => nameWidth(name.slice(0, WHOLE_UP_TO), ...font);
