import { expect, test } from 'vitest';
import { parseBlocks, parseSections } from './blocks';

test('a fence that names a machine is a command for it', () => {
  const blocks = parseBlocks('Text.\n\n```sh node1\npcs status\n```\n\n```node2\nls\n```\n');
  expect(blocks.slice(1)).toEqual([
    { kind: 'command', commands: [{ machine: 'node1', text: 'pcs status' }] },
    { kind: 'command', commands: [{ machine: 'node2', text: 'ls' }] },
  ]);
});

test('a fence without a machine is output to read', () => {
  const [block] = parseBlocks('```\nOnline: [ node1 ]\n```\n');
  expect(block?.kind).toBe('html');
});

test('raw HTML of a lab is shown, never run', () => {
  const [block] = parseBlocks('<script>alert(1)</script>\n');
  expect(block).toEqual({ kind: 'html', html: expect.not.stringContaining('<script>') });
});

test('a fence for several machines is one block, with each machine’s own values', () => {
  expect(parseBlocks('```sh node1,node2\necho {{110|120}} {{same}} | cat\n```')).toEqual([
    {
      kind: 'command',
      commands: [
        { machine: 'node1', text: 'echo 110 {{same}} | cat' },
        { machine: 'node2', text: 'echo 120 {{same}} | cat' },
      ],
    },
  ]);
});

test('a step runs from its heading to the next one of its rank, and its link is not shown', () => {
  const sections = parseSections('# Lab\n## One\n<!-- goals: a, b -->\nText.\n### Note\n## Look\n');
  expect(sections).toEqual([
    { goals: [], blocks: [{ kind: 'html', html: '<h1>Lab</h1>\n' }] },
    {
      title: 'One',
      goals: ['a', 'b'],
      blocks: [
        { kind: 'html', html: '<h2>One</h2>\n' },
        { kind: 'html', html: '<p>Text.</p>\n<h3>Note</h3>\n' },
      ],
    },
    { title: 'Look', goals: [], blocks: [{ kind: 'html', html: '<h2>Look</h2>\n' }] },
  ]);
});

test('a text without goal links has steps too, but none within details', () => {
  const text = '# Lab\n### Aside\n## Run `ls`\n<details><summary>A</summary>\n\n## Hidden\n</details>\n\n## Look\n';
  expect(parseSections(text).map(({ title }) => title)).toEqual([undefined, 'Run ls', 'Look']);
});

test('the mark of a question is a block of its own, and nothing on paper', () => {
  const text = 'Before.\n\n<!-- question -->\n\nAfter.';
  expect(parseSections(text)[0]?.blocks.map(({ kind }) => kind)).toEqual(['html', 'question', 'html']);
  expect(parseBlocks(text)).toHaveLength(2);
});

test('details hide prose and commands, up to their closing tag', () => {
  const text = '<details><summary>Q & A</summary>\n\n```sh node1\nls\n```\nHidden.\n</details>\n\nShown.';
  const hidden = [
    { kind: 'command', commands: [{ machine: 'node1', text: 'ls' }] },
    { kind: 'html', html: '<p>Hidden.</p>\n' },
  ];
  const shown = { kind: 'html', html: '<p>Shown.</p>\n' };
  expect(parseSections(text)[0]?.blocks).toEqual([{ kind: 'details', summary: 'Q & A', blocks: hidden }, shown]);
  expect(parseBlocks(text)).toEqual([{ kind: 'html', html: '<p><em>Q &amp; A</em></p>' }, ...hidden, shown]);
});

test.each([
  '```\n<details><summary>A</summary>\n```',
  '> <details><summary>A</summary>',
  '<details><summary><img src=x></summary>',
])('%j stays text', (text) => {
  expect(parseSections(text)[0]?.blocks).toEqual([{ kind: 'html', html: expect.stringContaining('&lt;details&gt;') }]);
});

test('an option in inline code is kept in one piece, and stays text', () => {
  const [block] = parseSections('`a-b --enable <i>`')[0]?.blocks ?? [];
  expect(block).toEqual({
    kind: 'html',
    html: '<p><code><span class="word">a-b</span> <span class="word">--enable</span> &lt;i&gt;</code></p>\n',
  });
});
