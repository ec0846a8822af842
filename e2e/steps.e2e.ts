import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

const ADDRESS = 'pcs resource create address IPaddr2 ip=192.168.90.200 --wait';

test('ticks outlast a fault, the outline fills in, and the finished lab leaves a runbook', async ({ page }, info) => {
  const shoot = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open('en', { lab: 'first-cluster', details: true });
  const outline = page.getByText('To build: 3 cluster nodes');
  const count = page.locator('.goals-count');
  await expect(outline).toBeVisible();
  await expect(page.locator('[data-goal="together"]')).toContainText('To do: node1');
  await shoot('start');

  await student.focusTerminal('node1');
  await student.type('pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait=90', 'node1');
  await expect(outline).toBeHidden();
  await expect(page.getByText('To build: IPaddr2')).toBeVisible();
  await student.type(`pcs property set stonith-enabled=false; ${ADDRESS}`, 'node1');
  await expect(count).toContainText('2 of 4');

  await student.type('pcs resource delete address', 'node1');
  await expect(page.locator('.goal-undone:visible')).toContainText('pcs resource delete address');
  await expect(count).toContainText('1 of 4');
  await shoot('undone');
  await student.type(ADDRESS, 'node1');
  await expect(count).toContainText('2 of 4');

  await student.type('pcs resource disable address --wait', 'node1');
  await expect(column.goal('address')).toContainText('it doesn’t hold right now');
  await expect(count).toContainText('2 of 4');
  await shoot('held');
  await student.type('pcs resource enable address --wait', 'node1');

  await column.nextButton.click();
  await expect(page.locator('[data-goal="survived"]')).toBeHidden();
  await column.skipQuestion();
  await expect(page.locator('[data-goal="survived"]')).toBeVisible();

  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 30', 'host');
  await expect(column.goal('survived')).toBeInViewport({ ratio: 1 });
  await expect(column.nextButton).toBeInViewport({ ratio: 1 });
  await student.type('virsh start node1; sleep 90', 'host');
  await student.type('chmod 664 /etc/hosts', 'host');
  await student.waitForGoals();
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(column.result).toHaveAttribute('data-exam', 'passed', { timeout: 120_000 });
  await page.getByText('Cautions for real machines').click();
  const changes = page.getByRole('region', { name: 'Cautions for real machines' });
  await expect(changes.getByRole('listitem')).toHaveText([/While fencing is disabled/], {
    timeout: 120_000,
  });
  await shoot('finished');

  await page.getByRole('button', { name: 'Your runbook' }).click();
  await expect(page.getByRole('dialog')).toContainText('passed the lab again', { timeout: 120_000 });
  await shoot('runbook');
  expect(await accessibilityProblems(page)).toEqual([]);
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download', exact: true }).click();
  const runbook = readFileSync(await (await saved).path(), 'utf8');
  expect(runbook.split(ADDRESS)).toHaveLength(2);
  expect(runbook).not.toContain('resource delete');
  expect(runbook).toMatch(/# CAUTION: While fencing is disabled.*\nnode1# pcs property set stonith-enabled=false/);
  // node1 is on again at the end, so its power cut has no caution.
  expect(runbook).toMatch(/--wait\nhost# virsh destroy node1/);
});

test('a question comes before its result, and a practised command has no buttons', async ({ page }, info) => {
  const shoot = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open('ko', { lab: 'tie-breaker' });
  const { step } = column;
  await column.openStep(1);
  await expect(step.getByRole('textbox')).toBeVisible();
  await expect(step).not.toContainText('양쪽 다 리소스를 중지합니다');
  await shoot('question');
  await step.getByRole('textbox').fill('node1 쪽');
  await page.keyboard.press('Enter');
  await expect(step).toContainText('양쪽 다 리소스를 중지합니다');
  await student.focusTerminal('node1');
  await student.type('corosync-quorumtool; pcs status resources', 'node1');
  await expect(step.getByRole('button', { name: '대신 입력' })).toBeVisible();

  await column.nextButton.click();
  await step.getByRole('button', { name: '힌트: 필요한 명령' }).first().click();
  await expect(step).toContainText('필요한 명령: pcs cluster stop');
  await expect(step).not.toContainText('stop --all');
  await shoot('hint');
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.goto('./#lab=last-man');
  await expect(page.locator('.overview')).toBeVisible();
  await column.showStep();
  await expect(step).toContainText('빈칸을 채워 직접 입력');
  await expect(step.getByRole('button', { name: '대신 입력' })).toHaveCount(0);
  await page.locator('.lab-title').click();
  await shoot('menu');
  await page.getByRole('menuitemradio', { name: '항상 표시' }).click();
  await expect(step.getByRole('button', { name: '대신 입력' })).toBeVisible();

  await page.goto('./#lab=drbd');
  await expect(page.locator('.overview')).toBeVisible();
  await column.showStep();
  await expect(step.getByRole('radio', { name: '1' })).toBeVisible();
  await expect(step.locator('.command, .goal-reason')).toHaveCount(0);
  await shoot('prediction');
  await step.getByRole('radio', { name: '2' }).check();
  await step.getByRole('button', { name: '답하기' }).click();
  await expect(step.locator('.command')).toHaveCount(2);
});

test('the keyboard gets from the terminal into a panel, and a refused test leaves nothing behind', async ({
  page,
}, info) => {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open('en', { lab: 'self-fencing', details: true });
  await page.getByRole('button', { name: 'See why' }).click();
  await expect(page.locator('.why-sentence')).toBeVisible();
  await expect(page.locator('.why')).not.toContainText('stonith-enabled=false');
  await column.showWholeText();
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.exam-result')).toContainText('The tiles earn points once the goals are met', {
    timeout: 120_000,
  });

  await student.focusTerminal('node1');
  await student.type('pcs cluster stop --all; pcs stonith sbd enable; pcs cluster start --all --wait=120', 'node1');
  await student.type('pcs property set stonith-watchdog-timeout=10', 'node1');
  await student.waitForGoals();
  await expect(page.locator('[data-exam]')).toHaveCount(0);

  await page.keyboard.press('Alt+g');
  await expect(page.getByRole('button', { name: 'Details', exact: true })).toBeFocused();

  await page.keyboard.press('Control+F6');
  await page.getByRole('button', { name: /^Faults( \d+)?$/ }).press('Enter');
  await expect(page.getByRole('button', { name: 'Inject a fault' })).toBeFocused();
  await page.screenshot({ path: info.outputPath('faults.png') });
});

test('a narrow window keeps the step and its hint, and the terminal tells the way out', async ({ page }) => {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open('en', { lab: 'broken-fence' });
  await student.focusTerminal('node1');
  const wayOut = page.locator('.terminal-way-out:visible');
  await page.keyboard.press('Tab');
  await expect(wayOut).toContainText('Ctrl+F6');
  await expect(page.locator('.unseen-mark')).toHaveCount(0);

  const { step } = column;
  await column.openStep(1);
  await column.nextButton.click();
  await expect(wayOut).toHaveCount(0);
  await step.locator('[data-shown] button').click();
  await page.setViewportSize({ width: 390, height: 780 });
  await expect(page.locator('.flexlayout__layout')).toHaveCount(0);
  await page.setViewportSize({ width: 1366, height: 768 });
  await expect(step).toContainText('Test the fence device');
  await expect(step.locator('[data-shown="outline"]')).toContainText('pcs stonith update');
});

test('time controls that are asked for while the page loads stay', async ({ page }) => {
  let resolve = () => {};
  const isAsked = new Promise<void>((done) => {
    resolve = done;
  });
  await page.context().route(/world-lab-first-cluster/, (route) => isAsked.then(() => route.continue()));
  await page.goto('./#lab=first-cluster');
  await page.getByRole('button', { name: /^(Menu|메뉴)$/ }).click();
  await page.getByRole('menuitemradio', { name: /^(Time controls|시간 조작)/ }).click();
  resolve();
  await new Student(page).type('hostname', 'node1');
  await expect(page.locator('.timeline-panel')).toBeVisible();
});

test('a reload keeps the open step, even one ahead of the work', async ({ page }) => {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open('en', { lab: 'first-cluster' });
  await student.focusTerminal('node1');
  await student.type('touch note', 'node1');
  await column.openStep(3);
  await column.skipQuestion();
  await student.waitUntilSaved();

  await page.reload();
  await student.waitForPrompt('node1');

  await expect(column.step.getByRole('heading')).toHaveText('Cut the power');
  await expect(column.nextButton).toBeVisible();
});
