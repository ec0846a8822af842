import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { Student } from './student';

const solution = parseScript(readFileSync('labs/score/solution.sh', 'utf8'));

test('a lab that begins with a running cluster: scores are set, both resources meet, the exam passes', async ({
  page,
}) => {
  test.setTimeout(180_000);
  const student = new Student(page);
  await student.open('en', { lab: 'score' });
  await student.focusTerminal('node4');
  expect(await student.type('pcs status nodes', 'node4')).toContain('Online: node1.example.com node2.example.com');
  for (const { command } of solution) await student.type(command, 'node4');
  await student.waitForGoals();

  await test.step('a test can be cancelled', async () => {
    // The page presses the button itself, so that the test can't end first.
    await page.locator('.lab-panel').evaluate((result) => {
      const observer = new MutationObserver(() => {
        const cancel = result.querySelector<HTMLElement>('.exam-result .lab-scroll > button');
        if (cancel?.textContent !== 'Cancel the test') return;
        observer.disconnect();
        cancel.click();
        result.setAttribute('data-pressed', '');
      });
      observer.observe(result, { childList: true, subtree: true });
    });
    await page.getByRole('button', { name: 'Test my cluster' }).click();
    await expect(page.locator('[data-pressed]')).toBeVisible();
    await expect(page.locator('[data-exam]')).toHaveCount(0);
  });

  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', 'passed', { timeout: 60_000 });

  await test.step('what the exam does can be watched in the topology, and does nothing to the cluster', async () => {
    const standby = page
      .locator('.topology-panel .drawing')
      .getByText(/standby/i)
      .first();
    await page.locator('.tile').first().click();
    await expect(page.locator('.playback-bar')).toContainText('at the end', { timeout: 60_000 });
    await expect(standby).toBeAttached();
    await page.getByRole('button', { name: 'Back to my cluster' }).click();
    await expect(standby).not.toBeAttached();
  });
});
