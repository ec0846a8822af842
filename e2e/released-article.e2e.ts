import { test } from '@playwright/test';
import { textOf } from '../test/released/stored';
import { Article } from './article';
import { Clusters } from './clusters';
import { LabColumn } from './lab-column';
import { expect, PATIENCE_MS, restoreStorage } from './released';
import { Student } from './student';

test.use({ locale: 'en-US' });
test.describe.configure({ timeout: 3 * PATIENCE_MS });

test('1.3.0 learner: the open step, the progress, a chapter’s work and the sandbox all come back', async ({ page }) => {
  const student = new Student(page);
  const article = new Article(page);
  await restoreStorage(page, textOf('test/released/1.3.0', 'learner.storage.json.br'));

  await test.step('the open step and its answer', async () => {
    const { step } = new LabColumn(page);
    await page.goto('./');

    await expect(step.getByRole('heading')).toHaveText('Cut the power');
    await expect(step).toContainText('It is gone');
    await expect.poll(() => student.screen('node1')).toContain('touch note');
  });

  await test.step('the progress, and the kinds of the imported labs', async () => {
    const row = (title: string) => page.locator('.catalogue-row', { hasText: title });
    await page.goto('./#skills');
    await page.getByRole('checkbox', { name: 'Unfold all units' }).check();

    await expect(row('Find and repair a fault').first()).toContainText('Not solved');
    await expect(page.locator('[data-skill="resources"]')).toContainText('1 task not solved');
    await expect(page.locator('[data-skill="membership"]')).toContainText('Setting up a cluster: prediction made');

    await expect(page.locator('.catalogue-row[href^="#lab=task-3-operation-timing-1"]')).toContainClass('is-task');
    await expect(page.locator('.catalogue-row[href^="#lab=task-week-1"]')).toContainClass('is-lab');
  });

  await test.step('a link to a section', async () => {
    await page.goto('./#course=intro/restart-or-move');

    await expect(page.getByRole('heading', { name: 'Restart or move' })).toBeInViewport();
  });

  await test.step('the chapter’s cluster, which a figure had put aside', async () => {
    await page.goto('./#course=lvm');
    await article.openTerminal();

    expect(await student.type('ls', 'node1')).toContain('my-volume');
  });

  await test.step('the sandbox, which the chapter had replaced', async () => {
    await page.locator('.site-workspace').click();
    await new Clusters(page).switchTo('Three nodes with fencing');
    await student.focusTerminal('node1');

    expect(await student.type('ls', 'node1')).toContain('my-own');
  });
});
