import { test } from '@playwright/test';
import { textOf } from '../test/released/stored';
import { expect, PATIENCE_MS, restoreStorage } from './released';
import { ScenarioAuthor } from './scenario-author';

const STORED = textOf('test/released/1.4.0', 'scenario.storage.json.br');
const { drafts, session } = JSON.parse(STORED);
const ADDRESS = `studio.html#draft=${drafts[0].key}`;

test.use({ locale: 'en-US' });
test.describe.configure({ timeout: 3 * PATIENCE_MS });

test('1.4.0 scenario: the draft has its recordings, its ticket and its chosen tests', async ({ page }) => {
  const author = new ScenarioAuthor(page);
  const cutLink = page.getByRole('listitem', { name: 'The link is cut', exact: true });
  await restoreStorage(page, STORED);
  await page.goto(ADDRESS);

  await expect(page.getByLabel(author.words.title, { exact: true })).toHaveValue('The site is down');
  await expect(author.lines('damage')).toContainText(['pcmk_delay_base=', 'disable website', 'Cut the link']);
  await expect(author.lines('repair')).toContainText(['node1:5s', 'enable website']);

  await author.button(author.words.steps.test).click();
  await author.waitForComparison();
  await expect(page.getByRole('checkbox', { name: 'The login message stays' })).toBeChecked();
  await expect(page.getByRole('checkbox', { name: /corosync/ })).toBeChecked();

  await cutLink.getByRole('button', { name: 'The link is cut', exact: true }).click();
  await expect(cutLink.getByText('node1 survives')).toHaveAttribute('aria-pressed', 'true');
});

test('1.4.0 scenario: a change that was unsaved at the reload is taken over', async ({ page }) => {
  const author = new ScenarioAuthor(page);
  await restoreStorage(page, STORED);
  await page.evaluate((items) => void Object.assign(sessionStorage, items), session);
  await page.goto(ADDRESS);

  await expect(page.getByLabel(author.words.title, { exact: true })).toHaveValue('The site is still down');
});
