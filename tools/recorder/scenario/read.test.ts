import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readScenario } from './read';
import { SYNTAX } from './syntax';

test('a scenario becomes notes, steps and directives with their arguments', () => {
  const text = '!up node1,node2\r\n\n# Why\n~student@node2[5]<"y\\n"$ cat\n!partition node1|node2\n';
  expect(readScenario('folder/split.scn', text)).toEqual({
    name: 'split',
    instructions: [
      { kind: 'directive', name: 'up', args: ['node1,node2'] },
      { kind: 'note', text: 'Why' },
      { kind: 'step', quiet: true, user: 'student', node: 'node2', limit: 5, stdin: 'y\n', command: 'cat' },
      { kind: 'directive', name: 'partition', args: ['', 'node1|node2'] },
    ],
  });
});

test.each([
  ['# Only a note', 'a.scn: the scenario is empty'],
  ['node1$ true', 'a.scn:1: a scenario starts with !up, !kernels or !nodes'],
  ['!up node1\n!kernels node2', 'a.scn:2: !kernels must come first'],
  ['!kernels node1\n!up node2', "a.scn:2: !up can't be used after !kernels"],
  ['!kernels node1\n!link node1 1 down', "a.scn:2: !link can't be used after !kernels"],
  ['!up node1\nnode1# true', 'a.scn:2: a step is written with $'],
  ['!up node1\npcs status', 'a.scn:2: not a scenario line'],
  ['!up node1\nnode7$ true', 'a.scn:2: there is no node7'],
  ['!up node1\nnode2$ true', 'a.scn:2: node2 has not been booted'],
  ['!up node1\n!cluster web node1,node2', 'a.scn:2: node2 has not been booted'],
  ['!up node1\n!observe end', 'a.scn:2: !observe needs a scenario that starts with !nodes'],
  ['!up node1\n!save ../file node1 true', 'a.scn:2: usage: !save FILE NODE COMMAND'],
  ['!up node1\n!constructor\n!sleep long', 'a.scn:2: unknown directive !constructor\na.scn:3: usage: !sleep SECONDS'],
])('%j is refused', (text, message) => {
  expect(() => readScenario('a.scn', text)).toThrow(message);
});

test('the guide lists every directive', () => {
  const guide = readFileSync('docs/contributors/recording.md', 'utf8').replaceAll('\\|', '|');
  const usages = Object.entries(SYNTAX).map(([name, { usage }]) => `!${name} ${usage}`.trimEnd());
  expect(usages.filter((usage) => !guide.includes(`\`${usage}\``))).toEqual([]);
});
