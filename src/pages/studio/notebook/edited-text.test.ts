import { expect, test } from 'vitest';
import { withSettings } from '../../../authoring/explicit/front-matter';
import { readExplicit } from '../../../authoring/explicit/read';
import { withReopenedPlan } from './edited-text';

const CONFIRMED = withSettings('1. Add kim.\n\n```sh web1\nuseradd kim\n```\n', { version: 1 });
const LONGER = `${CONFIRMED}\n2. Give her a password.\n`;

test('a new paragraph opens the plan again', () => {
  expect(readExplicit(withReopenedPlan(CONFIRMED, LONGER)).settings.unconfirmed).toBe(true);
});

test.each([
  ['a reworded text', CONFIRMED.replace('Add kim', 'Create an account')],
  ['a text with broken settings', LONGER.replace('version: 1', 'version: [')],
])('%s stays as it was typed', (_, edited) => {
  expect(withReopenedPlan(CONFIRMED, edited)).toBe(edited);
});
