import { expect, type Locator, type Page, test } from '@playwright/test';
import { axeOf } from './axe';
import { Student } from './student';

/** A question's first run has to build its cluster. */
const BUILD_TIMEOUT = { timeout: 60_000 };

const button = (within: Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await axeOf(page).include('.course, .site-content').analyze();
  expect(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))).toEqual([]);
}

async function answer(question: Locator, choice: string, check: string, verdict: string): Promise<void> {
  await question.getByLabel(choice, { exact: true }).check();
  await button(question, check).click();
  await expect(question.getByRole('status')).toContainText(verdict, BUILD_TIMEOUT);
}

test('a typed command is judged by its effect, a diagnosis by real output, and terms lead to the glossary', async ({
  page,
}) => {
  const course = page.locator('.course');
  await new Student(page).open('en', { address: './#course=move' });
  const command = course.locator('[data-command-question]');
  const input = command.getByRole('textbox');
  await input.fill('pcs resource cleanup wbe');
  await input.press('Enter');
  await expect(command.getByRole('status')).toContainText('Incorrect.', BUILD_TIMEOUT);
  await expect(command.getByRole('figure')).toContainText('wbe');
  await input.fill('crm_resource --cleanup');
  await input.press('Enter');
  await expect(command.getByRole('status')).toContainText('Correct.', BUILD_TIMEOUT);

  const diagnosis = course.locator('[data-diagnosis]', { hasText: 'You put node1 in standby' });
  await answer(diagnosis, 'pcs resource cleanup web', 'Check', 'Incorrect.');
  await expect(diagnosis.locator('.is-noted')).toContainText(/cli-ban-web-on-node2.*Old bans/);
  await answer(diagnosis, 'pcs resource clear web', 'Check', 'Correct.');
  await expectAccessible(page);

  await course.getByRole('link', { name: 'stickiness' }).click();
  await button(course.getByRole('dialog'), 'Chapter: Scores and stickiness').click();
  await expect(course.getByRole('heading', { level: 2 })).toHaveText('Scores and stickiness');
  await button(course, 'Contents').click();
  await expect(button(course, /Move, ban and cleanup 2\/3/)).toBeVisible();
  await page.goto('./#course=glossary/split-brain');
  await expect(course.locator('dl [aria-current="true"]')).toBeInViewport();
  await course.getByRole('searchbox').fill('정족수');
  await expect(course.getByRole('term')).toHaveText(['quorum']);
  await expectAccessible(page);
});

test('a long chapter asks for a command within its text, and only there', async ({ page }) => {
  await new Student(page).open('en', { address: './#course=lvm' });
  const question = page.locator('.course-text [data-command-question]');

  await question.getByRole('textbox').fill('lvmdevices --adddev /dev/sdb');
  await question.getByRole('textbox').press('Enter');

  await expect(question).toContainText('Correct.', { timeout: 60_000 });
  await expect(page.locator('[data-command-question]')).toHaveCount(1);
});
