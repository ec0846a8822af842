import { expect, test } from 'vitest';
import { parsePublic } from './keys';
import { randomArt } from './random-art';
import recorded from './random-art.recorded.json';

test.each(Object.entries(recorded.pictures))('%s is drawn as ssh-keygen draws it', (line, picture) => {
  const key = parsePublic(line);
  expect(key && randomArt(key)).toBe(picture);
});
