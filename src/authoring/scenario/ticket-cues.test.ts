import { expect, test } from 'vitest';
import { hasCue } from './ticket-cues';

test.each([
  ['Move it after 3 failures.', true],
  ['Move it after the third failure.', true],
  ['세 번 실패하면 옮깁니다.', true],
  ['3번 실패하면 옮깁니다.', true],
  ['All three nodes must serve, also node3.', false],
  ['It answers at 10.3.0.3 within 30 s.', false],
])('"%s" gives the number 3: %s', (text, isGiven) => {
  expect(hasCue({ en: { title: '', text } }, [3])).toBe(isGiven);
});
