import { expect, test } from 'vitest';
import { everydayIf } from '../../kernel/test-runs';
import { compilePattern } from '../expressions/pattern';
import { reviewLab } from '../prover/check';
import type { LabFiles } from './files';
import { problemText } from './problem';
import { TEMPLATES } from './templates';

const small = TEMPLATES.find(({ name }) => name === 'small')!.files('small');
const yaml = (text: string) => ({ 'lab.yaml': text });
const changed = (from: string, to: string) => yaml(small['lab.yaml']!.replace(from, () => to));
const before = (command: string) => ({ 'before.sh': `node1# ${command}` });
const probe = (command: string) => changed('cat /etc/hostname', JSON.stringify(command));
const holds = (expression: string) => changed("machines.node1.hostname == 'web1'", JSON.stringify(expression));
const lines = (count: number, line: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => line(at)).join('\n');
const MEGABYTE = 'a=x; for i in {1..20}; do a=$a$a; done';

const EXCESSES: [string, LabFiles, RegExp][] = [
  [
    'aliases that multiply',
    yaml(`a0: &a0 [x]\n${lines(40, (at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}]`)}`),
    /aliases/,
  ],
  ['an alias within itself', yaml('a: &a [*a]'), /aliases/],
  ['endless nesting', yaml('['.repeat(20_000)), /nesting/],
  ['thousands of keys', yaml(`${lines(20_000, (at) => `k${at}:`)}\nk1:`), /twice/],
  ['a long text', { 'en.md': 'a'.repeat(300_000) }, /longer than/],
  ['a long script', { 'before.sh': lines(600, () => 'node1# true') }, /^before.sh:501/],
  ['a wait of years', changed('within: 90', 'within: 1e9'), /at most 86400/],
  ['a sleep without end', before('sleep infinity'), /doesn't end/],
  ['output without end', before('yes'), /doesn't end/],
  ['processes without end', before('f() { f | f & }; f; sleep 100'), /doesn't end/],
  ['files without end', before(`${MEGABYTE}; echo $a > a; for i in {1..999}; do cp a $i; done`), /more than 64 MB/],
  ['a journal without end', before(`${MEGABYTE}; while :; do logger $a; done`), /more than 64 MB/],
  ['a text that doubles', before('a=x; while :; do a=$a$a; done'), /memory exhausted/],
  ['a text that doubles in awk', before(`awk 'BEGIN { s = 1; while (1) s = s s }'`), /memory exhausted/],
  ['variables without end', before(`${MEGABYTE}; while :; do v[i++]=$a; done`), /memory exhausted/],
  ['braces that multiply', before('echo {1..9999}{1..9999}{1..9999}'), /memory exhausted/],
  ['a probe that loops', probe('while :; do :; done'), /probe.run: this doesn't end/],
  ['a probe that loops in sed', probe("echo | sed ':a;ba'"), /probe.run: this doesn't end/],
  [
    'loops within loops',
    holds(`${'[1,2,3,4,5,6,7,8,9].all(a, '.repeat(12)}true${')'.repeat(12)} || true`),
    /too much work/,
  ],
  ['a string that doubles', holds(`['x']${'.map(a, a + a)'.repeat(40)} == []`), /too much work/],
  ['a list that doubles', holds(`[1]${'.map(a, [a, a])'.repeat(40)}.all(a, a == a)`), /too much work/],
  ['a deep expression', holds(`${'1+'.repeat(1900)}1 == 2`), /too much work/],
];

/** Slow ways to a limit that another row reaches sooner. */
const SLOW = ['a journal without end', 'a probe that loops'];

for (const [name, files, said] of EXCESSES)
  test(`${name} is refused`, everydayIf(!SLOW.includes(name)), async () => {
    const problems = await reviewLab({ ...small, ...files }, { find: () => Promise.reject() });
    expect(problems.map((problem) => problemText(problem, 'en'))).toEqual([expect.stringMatching(said)]);
  });

test("a pattern doesn't backtrack, and may still look ahead", () => {
  expect(compilePattern('^(a+)+$').test(`${'a'.repeat(5000)}b`)).toBe(false);
  expect(['x\nab', 'x\nac'].map(compilePattern('^a(?!b)').test)).toEqual([false, true]);
});
