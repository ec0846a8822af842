import { expect, test } from 'vitest';
import { corrected } from './correct';
import type { Correction } from './model';
import { readExplicit } from './read';

const block = (words: string, ...lines: string[]) => `\`\`\`${words}\n${lines.join('\n')}\n\`\`\`\n`;

test.each<[string, string, Correction, string]>([
  [
    'another machine splits the block, and settles that doubt',
    block('sh a ask=machine', 'date', '# why', 'id'),
    { kind: 'reading', steps: [1], reading: { machines: ['b'] } },
    block('sh a ask=machine', 'date') + block('sh b', '# why', 'id'),
  ],
  [
    'blocks whose words agree join again',
    block('sh a ask=run', 'date') + block('sh a', 'id'),
    { kind: 'confirmPlan' },
    block('sh a', 'date', 'id'),
  ],
  [
    'a line of output is a command',
    block('console a', '$ date', 'noon', './go', 'done'),
    { kind: 'isCommand', step: 0, at: 1 },
    block('sh a', 'date') + block('output', 'noon') + block('sh a', './go') + block('output', 'done'),
  ],
  [
    'a command is output',
    block('sh a', 'ls', 'test'),
    { kind: 'isOutput', step: 1 },
    block('sh a', 'ls') + block('output', 'test'),
  ],
  [
    'a placeholder gets its value',
    block('sh a show ask=run', 'useradd <name>'),
    { kind: 'value', placeholder: '<name>', value: 'kim' },
    block('sh a ask=machine', 'useradd kim'),
  ],
  [
    'a sentence gets its step',
    'Do the same.<!-- sh b show ask=run -->\n',
    { kind: 'add', after: 0, text: 'date', reading: { isHidden: true } },
    `Do the same.<!-- sh b show -->\n${block('sh b hidden', 'date')}`,
  ],
  [
    'a paragraph gets its step',
    '1. Add her.\n2. Rest.',
    { kind: 'insert', line: 1, text: 'useradd kim', reading: { machines: ['a'], isHidden: true } },
    `1. Add her.\n${block('sh a hidden', 'useradd kim')}2. Rest.`,
  ],
  [
    'a file that is only shown forgets the guess of how it is written',
    block('text a file=/etc/motd add ask=write', 'Hello'),
    { kind: 'reading', steps: [0], reading: { action: 'show' } },
    block('text a file=/etc/motd show', 'Hello'),
  ],
])('%s', (_, before, correction, after) => {
  expect(corrected(before, correction)).toBe(after);
});

test("confirming the plan doesn't choose how a file is written", () => {
  const markdown = corrected(block('text a file=/etc/motd add ask=run,machine,write', 'Hi'), { kind: 'confirmPlan' });
  expect(readExplicit(markdown).steps.flatMap(({ reading }) => reading.doubts)).toEqual(['write']);
});

test('any answer fits into the mark of a command in a sentence', () => {
  const input = ['a "b" --> `c` | d, e', ''];
  const markdown = corrected('Run `passwd kim`<!-- sh a -->.', { kind: 'input', step: 0, input });
  expect(readExplicit(markdown).steps).toMatchObject([{ text: 'passwd kim', input }]);
});

test('a step is added between two commands of one sentence', () => {
  const before = 'Run `ls a`<!-- sh a --> and `ls c`<!-- sh a -->.';
  const { steps } = readExplicit(corrected(before, { kind: 'add', after: 0, text: 'ls b', reading: {} }));
  expect(steps.map(({ text }) => text)).toEqual(['ls a', 'ls b', 'ls c']);
});
