import { expect, test } from 'vitest';
import { withSettings } from '../../../authoring/explicit/front-matter';
import { readExplicit } from '../../../authoring/explicit/read';
import { withReopenedPlan } from './edited-text';

const CONFIRMED = withSettings('1. Add kim.\n\n```sh web1\nuseradd kim\n```\n', { version: 1 });
const LONGER = `${CONFIRMED}\n2. Give her a password.\n`;

test.each([
  ['a new paragraph', LONGER],
  ['a longer paragraph', CONFIRMED.replace('Add kim', 'Add kim, and lock her account')],
])('%s opens the plan again', (_, edited) => {
  expect(readExplicit(withReopenedPlan(CONFIRMED, edited)).settings.unconfirmed).toBe(true);
});

test.each([
  ['a text that is only wrapped anew', CONFIRMED.replace('Add kim', 'Add\n   kim')],
  ['a text with broken settings', LONGER.replace('version: 1', 'version: [')],
])('%s stays as it was typed', (_, edited) => {
  expect(withReopenedPlan(CONFIRMED, edited)).toBe(edited);
});
