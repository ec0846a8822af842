import { expect, test } from 'vitest';
import { chooseDrill } from '../../drills/choose';
import { codeOf } from '../../drills/code';
import { builtInCauses } from '../../drills/library';
import { labOfCode } from '../../drills/link';
import { linkedTicket } from './linked-ticket';

test.each([1, 2, 3, 4])('the early ticket of seed %i is the text of the lab that follows it', (seed) => {
  const code = codeOf(chooseDrill(builtInCauses(), { seed }));
  const files = labOfCode(code);
  expect(linkedTicket(code)).toEqual({ ko: files['ko.md'], en: files['en.md'] });
});

test.each(['set-4-1-any-any', '1-aaaaaa', ''])('"%s" names no single drill', (code) => {
  expect(linkedTicket(code)).toBeNull();
});
