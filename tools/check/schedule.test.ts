import { expect, test } from 'vitest';
import type { Check } from './check';
import { inStartOrder, sampleOf, shardOf } from './schedule';

/** Each takes as many seconds as its name says. */
const CHECKS = Array.from({ length: 40 }, (_, at): Check => ({ name: String(at + 1), command: ['true'] }));

const secondsOf = ({ name }: Check) => Number(name);
const total = (checks: readonly Check[]) => checks.reduce((sum, check) => sum + secondsOf(check), 0);

test('the shards have each check once, and take equally long', () => {
  const shards = [1, 2, 3, 4].map((index) => shardOf(CHECKS, `${index}/4`, secondsOf));

  expect(shards.flat().sort((a, b) => secondsOf(a) - secondsOf(b))).toEqual(CHECKS);
  expect(shards.map(total)).toEqual([205, 205, 205, 205]);
});

test('each shard has its share of a divisible check, which the test runner chooses', () => {
  const checks: Check[] = [...CHECKS.slice(0, 2), { name: '900', command: ['runner'], isDivisible: true }];
  const commandsOf = (shard: string) =>
    shardOf(checks, shard, secondsOf).map(({ name, command }) => [name, ...command]);

  expect(commandsOf('1/2')).toEqual([
    ['900 1/2', 'runner', '--shard=1/2'],
    ['2', 'true'],
  ]);
  expect(commandsOf('2/2')).toEqual([
    ['900 2/2', 'runner', '--shard=2/2'],
    ['1', 'true'],
  ]);
});

test.each(['0/4', '5/4', '2', 'a/b'])('there is no shard %s', (shard) => {
  expect(() => shardOf(CHECKS, shard, secondsOf)).toThrow('INDEX/COUNT');
});

test('a sample follows from its seed and fits its time, and other seeds reach every check', () => {
  const samples = Array.from({ length: 100 }, (_, seed) => sampleOf(CHECKS, String(seed), 100, secondsOf));

  expect(sampleOf(CHECKS.toReversed(), '0', 100, secondsOf)).toEqual(samples[0]);
  expect(Math.max(...samples.map(total))).toBe(100);
  expect(new Set(samples.flat()).size).toBe(CHECKS.length);
});

test('what others need starts first, and then the longest', () => {
  const checks: Check[] = [...CHECKS.slice(0, 3), { name: '9', command: ['true'], needs: ['2'] }];

  expect(inStartOrder(checks, secondsOf).map(secondsOf)).toEqual([2, 9, 3, 1]);
});
