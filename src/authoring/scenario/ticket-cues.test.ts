import { expect, test } from 'vitest';
import type { Demand } from './model';
import { hasCue } from './ticket-cues';

test.each<[string, Demand['cue'], boolean]>([
  ['Move it after 3 failures.', { count: 3 }, true],
  ['Move it after the third failure.', { count: 3 }, true],
  ['세 번 실패하면 옮깁니다.', { count: 3 }, true],
  ['3번 실패하면 옮깁니다.', { count: 3 }, true],
  ['All three nodes must serve, also node3 at 10.3.0.3.', { count: 3 }, false],
  ['노드 2대가 있습니다.', { count: 2 }, false],
  ['Allow fencing 60 seconds.', { millis: 60_000 }, true],
  ['Allow fencing one minute.', { millis: 60_000 }, true],
  ['2분 뒤에 만료됩니다.', { millis: 120_000 }, true],
  ['Set the token to 3000.', { millis: 3_000 }, true],
  ['1. Find the cause. 2. Repair the first node, once the link is cut.', { millis: 60_000 }, false],
  ['The website must be back within 60 seconds.', { millis: 60_000 }, false],
  ['1분 안에 복구되어야 합니다.', { millis: 60_000 }, false],
  ['There are 2 nodes.', { millis: 120_000 }, false],
  ['Leave no failed actions.', 'failures', true],
  ['The failover failed.', 'failures', false],
])('"%s" asks for %j: %s', (text, cue, isAsked) => {
  expect(hasCue({ en: { title: '', text } }, cue)).toBe(isAsked);
});
