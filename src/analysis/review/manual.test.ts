import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CIB_RULES } from './cib';
import { NODE_RULES, SAN_RULES } from './machines';
import type { Advice } from './rule';

const PAGE = 'docs/reference/review-rules.md';

const table = (title: string, rules: Readonly<Record<string, Advice>>) =>
  [
    `## ${title}\n`,
    '| rule | reason | cure | source |',
    '|---|---|---|---|',
    ...Object.entries(rules).map(
      ([id, { reason, cure, source }]) => `| \`${id}\` | ${reason.en} | ${cure.en} | ${source} |`,
    ),
    '',
  ].join('\n');

test('the manual lists every rule', async () => {
  const [prose] = readFileSync(PAGE, 'utf8').split('## Rules for a CIB');
  const tables = [
    table('Rules for a CIB', CIB_RULES),
    table('Rules for the nodes', NODE_RULES),
    table('Rules for iSCSI', SAN_RULES),
  ];
  await expect(prose + tables.join('\n')).toMatchFileSnapshot(`../../../${PAGE}`);
});
