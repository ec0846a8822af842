import { test } from 'vitest';
import { expectTrueAccount, expectTrueExcerpts } from './expect-true';

test.each(Array.from({ length: 60 }, (_, at) => at + 1))(
  'the account of generated incident %i is true',
  expectTrueAccount,
);

test('a DC that has lost a node does not vouch for its resources', () => expectTrueAccount(10_000_003));

test('a node that returns from a split may still be promoted', () => expectTrueAccount(78_071));

test('an outage may begin before a recovery whose failure is cut off', () => expectTrueAccount(78_040));

test('logs that begin with a node away are not called calm', () => expectTrueAccount(79_055));

test.each([
  ['a restart may succeed after its node’s log ends', 78_260],
  ['a planned start may succeed while only corosync’s log goes on', 79_053],
  ['corosync alone may show the end of a split', 78_271],
  ['a service may be dead before it is stopped', 78_014],
  ['the old history of a node that returns is no news', 78_089],
  ['a stop counts even if its node has gone offline since', 78_165],
  ['a log that begins in the next second may have missed a promotion', 83_055],
  ['a fencing may end minutes after it was requested', 83_093],
  ['a stop does not show that a resource survived its node’s absence', 83_127],
  ['a resource may be active twice for less than a second', 83_235],
  ['a fenced node’s own log does not rule out its fencing', 83_246],
  ['logs in which a node restarts for no known reason are not called calm', 91_012],
  ['the stop of a move ends before its start begins', 91_026],
  ['a promotion may have been planned long before a gap', 91_027],
  ['a resource that was told to stop is not said to run', 91_282],
])('%s', (_, seed) => expectTrueAccount(seed));

test.each([
  ['a stop and a start may share a second', 91_042],
  ['a failure may share a second with its recovery', 91_082],
  ['logs that begin within a transition are not called calm', 91_097],
  ['a node that restarted may have lost its resources', 91_120],
  ['an implied end is only a bound', 91_161],
  ['the next DC may have started a resource unseen', 91_232],
  ['a promotion score shows a clone', 83_296],
  ['a node may have run an instance before its restart', 92_009],
  ['logs that begin with a probe are not called calm', 92_089],
  ['a boot may come after the last line of the cluster', 92_256],
])('%s', (_, seed) => expectTrueExcerpts(seed, 20));
