import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference' });

test('a passed test’s tile plays, and compares the outage with that of the author’s solution', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  for (const { machine, command } of parseScript(readFileSync('labs/first-cluster/solution.sh', 'utf8'))) {
    await student.focusTerminal(machine);
    await student.type(command, machine);
  }
  await student.waitForGoals();
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', 'passed', { timeout: 120_000 });
  await expect(page.locator('.playback-bar')).toBeHidden();

  const tiles = page.locator('.tile');
  await tiles.filter({ hasText: /A power cutback in \d+ s/ }).click();
  await expect(page.locator('.playback-bar')).toContainText('Replay');
  await expect(page.locator('.downtime-counter[data-down="true"]')).toBeVisible({ timeout: 120_000 });
  await page.getByRole('button', { name: 'Compare with the author’s solution' }).click();
  await expect(page.getByText(/author’s solution, the service is back in \d+ s/)).toBeVisible({ timeout: 120_000 });

  const figures = await tiles.allTextContents();
  await expect(page.locator('.status-line')).toContainText('Saved');
  await page.reload();
  await expect(tiles).toHaveText(figures);

  const result = page.locator('.exam-result');
  await expect(result).toContainText('Passed');
  await student.focusTerminal('node1');
  await student.type('pcs status', 'node1');
  await expect(result).toContainText('Passed');
  await student.type('pcs cluster stop --all', 'node1');
  await expect(result).toContainText('Out of date');
  await expect(result).not.toContainText('Passed');
  await page.getByRole('button', { name: /^Undo/ }).first().click();
  await expect(result).toContainText('Passed');

  await page.getByRole('button', { name: 'Start: What Pacemaker does' }).click();
  await expect(page).toHaveURL(/#course=intro/);
});

test('a test that is pressed while a node boots gives its result once, when the node is back', async ({
  page,
}, info) => {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open('en', { lab: 'first-cluster' });
  await student.focusTerminal('node1');
  await student.type('pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait=90', 'node1');
  await student.type('pcs property set stonith-enabled=false', 'node1');
  await student.type('pcs resource create address IPaddr2 ip=192.168.90.200 --wait', 'node1');
  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 30', 'host');
  await expect.poll(() => student.verdict('survived')).toBe('met');
  await student.showWholeText();
  await student.focusTerminal('host');
  await student.type('virsh start node1', 'host');
  await page.keyboard.press('Alt+p');
  await column.testButton.click();

  await expect(column.result).toContainText('can’t settle while the clock is paused', { timeout: 120_000 });
  await expect(column.result.locator('.score-total')).toHaveText('Testing…');
  await page.screenshot({ path: info.outputPath('settling.png') });
  await column.button('Resume the clock').click();

  await expect(column.result).toHaveAttribute('data-exam', 'passed', { timeout: 120_000 });
  expect(await column.result.locator('.score-total').innerText()).toMatch(/Passed\s+6 \/ 6 points/);
  await expect(page.getByRole('button', { name: 'Start: What Pacemaker does' })).toBeVisible();
  await expect(page.locator('.playback-bar')).toBeHidden();
  await page.screenshot({ path: info.outputPath('passed.png') });
});

test('the wide stage steps through a failure, and plays it again in slow motion', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { address: './#cluster=trio' });
  await expect(page.locator('.topology-box')).toBeVisible();
  await expect(page.locator('.scrubber, .timeline-panel')).toHaveCount(0);
  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 30', 'host');
  await expect(page.locator('.scrubber [data-tone="good"]')).toBeAttached();
  const slider = page.getByRole('slider', { name: 'Time in the topology' });
  const position = async () => Number(await slider.inputValue());
  await slider.press('Home');
  await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible();
  const start = await position();
  await page.getByRole('button', { name: 'Next event' }).click();
  await expect.poll(position).toBeGreaterThan(start);
  const fault = await position();
  await page.getByRole('button', { name: /^Simulation speed/ }).click();
  await page.getByRole('menuitemradio', { name: '0.25×' }).click();
  await expect.poll(position).toBeGreaterThan(fault);
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect(slider).toHaveAttribute('aria-valuetext', 'now');
});

test('a drill’s ticket can be read while its cluster is built, and it opens on a running node', async ({ page }) => {
  await page.goto('./#drill=267012-c16i81');
  await expect(page.locator('.early-ticket p').first()).toBeVisible();
  await expect(page.locator('.lab-overlay')).toBeHidden({ timeout: 120_000 });
  await expect(page.locator('.terminal-panel:visible')).toContainText('[root@rack2 ~]#');
  await new Student(page).showTime();
  await expect(page.locator('[data-bar="paused"]').first()).toBeAttached();
});
