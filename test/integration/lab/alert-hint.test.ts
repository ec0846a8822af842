import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';

test('the hint for a Postfix that is stopped or not enabled names both', () => {
  const hints: { when?: string; diagnosis: unknown }[] = parse(readFileSync('labs/alert-smtp/lab.yaml', 'utf8')).hints;
  expect(hints.find(({ when }) => when?.includes('postfix.enabled'))?.diagnosis).toEqual({
    ko: expect.stringMatching(/실행 중.*부팅/),
    en: expect.stringMatching(/running and enabled/),
  });
});
