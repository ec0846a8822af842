import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 } });

const SLOW = { timeout: 60_000 };
const ADD_USER = 'adduser -G haclient cluster-monitor; echo readworld | passwd --stdin cluster-monitor';
const ADD_ROLE = 'pcs acl role create monitor-ro read xpath /cib; pcs acl user create cluster-monitor monitor-ro';

test('a student catches up, passes an exercise, and goes on with the same machines', async ({ page }) => {
  test.slow();
  const student = new Student(page);
  const column = new LabColumn(page);
  const dialog = page.getByRole('dialog');
  const title = (name: string) => column.root.getByRole('heading', { name, exact: true });

  const run = async (machine: string, line: string) => {
    await student.focusTerminal(machine);
    return student.type(line, machine);
  };
  const chooseStep = async (name: RegExp) => {
    await column.button(/^Steps of the course/).click();
    await page.getByRole('menuitem', { name }).click();
  };

  await test.step('the home page leads to the first step, and the list to a checkpoint', async () => {
    await student.chooseSettings('en');
    await page.goto('./#home');
    await page.getByRole('link', { name: 'Follow the whole course on your own cluster' }).click();
    await expect(title('Four machines')).toBeVisible(SLOW);
    await run('host', 'touch mine');

    await chooseStep(/Access control lists/);
    await expect(dialog).toContainText('“My machines before catching up: Access control lists”');
    expect(await accessibilityProblems(page)).toEqual([]);
    await dialog.getByRole('button', { name: 'Catch up' }).click();
    await expect(title('Access control lists')).toBeVisible(SLOW);
  });

  await test.step('the exercise begins only once the slides’ goal is met', async () => {
    await column.button(/^Exercise$/).click();
    await column.button('Begin the exercise').click();
    await expect(column.root.getByRole('alert')).toContainText('All four nodes are online', SLOW);
    expect(await accessibilityProblems(page)).toEqual([]);

    await run('node4', 'pcs host auth -u hacluster -p centos node2.example.com');
    await run('node4', 'pcs cluster node add node2.example.com --enable --start --wait; cd /tmp; echo own > note');
    await column.button('Begin the exercise').click();
    await expect(column.testButton).toBeVisible(SLOW);
  });

  await test.step('the terminal has kept its text and its directory', async () => {
    expect(await run('node4', 'cat note')).toContain('own');
    expect(await student.screen('node4')).toContain('pcs cluster node add');
  });

  await test.step('the passed exercise leads on, and a watcher goes along', async () => {
    for (const node of ['node1', 'node2', 'node3', 'node4']) await run(node, ADD_USER);
    await run('node4', `${ADD_ROLE}; pcs acl enable`);
    await student.waitForGoals();
    await column.runTest('passed');

    await student.focusTerminal('node1');
    await page.keyboard.type('watch pcs status\n');
    await expect.poll(() => student.screen('node1')).toContain('Every 2.0s');
    await column.button('Next step: Alerts').click();
    await expect(title('Alerts')).toBeVisible(SLOW);
    await expect.poll(() => student.screen('node1')).toContain('Every 2.0s');
    // The goal of the slides' last section is met from the start.
    await expect(column.root.locator('.overview')).toBeVisible();
    await expect(column.button(/^Steps of the course/)).toHaveAccessibleName(/1 passed/);
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  await test.step('an earlier step says so, and asks before it replaces later work', async () => {
    await chooseStep(/Access control lists/);
    await expect(column.root).toContainText('keep their own machines', SLOW);
    await column.showText();
    await column.button(/^Next step$/).click();
    await dialog.getByRole('button', { name: 'Open it as I left it' }).click();
    await expect(title('Alerts')).toBeVisible(SLOW);
    await student.waitUntilSaved();
  });

  await test.step('a link to a later step opens the student’s own machines, and only offers the checkpoint', async () => {
    await page.goto('about:blank');
    await page.goto('./#lab=whole-course--scores');
    await dialog.getByRole('button', { name: 'Cancel' }).click(SLOW);
    await expect(title('Alerts')).toBeVisible();
    expect(await run('node4', 'cat /tmp/note')).toContain('own');
  });

  await test.step('the course counts the exercise, and the Sandbox has the first machines', async () => {
    await page.goto('./#catalogue');
    await page.getByLabel('Unfold all units').check();
    await expect(page.locator('a[href="#lab=acl"]')).toContainText('Completed');
    await expect(page.locator('a[href^="#lab=whole-course"]')).toHaveCount(1);

    await page.goto('./#sandbox');
    await expect(page.getByRole('main')).toContainText('My machines before catching up: Access control lists');
  });
});
