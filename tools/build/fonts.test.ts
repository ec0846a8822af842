import { expect, test } from 'vitest';
import { keepFaces } from './fonts';

test('only faces with a character of the text are kept', () => {
  const faces = ['U+20-7e', 'U+410-44f', 'U+3131, U+ac00'].map((range) => `@font-face { unicode-range: ${range}; }`);
  expect(keepFaces(faces.join(''), 'a가')).toBe(`${faces[0]}${faces[2]}`);
});
