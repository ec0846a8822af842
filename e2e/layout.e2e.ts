import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { LabColumn } from './lab-column';
import { LabScreen } from './lab-screen';

test.use({ viewport: { width: 1366, height: 768 } });

test('the first lab opens with few controls, and those for time come with the first fault', async ({ page }) => {
  const screen = new LabScreen(page);
  const { student } = screen;
  await student.open('en', { lab: 'first-cluster' });
  await expect(screen.machines()).toHaveCount(3);
  const controls = await page
    .locator('a[href], button, input, select, textarea, summary, [role=tab], [tabindex="0"]')
    .evaluateAll((all) =>
      all
        .filter((each) => each.checkVisibility({ visibilityProperty: true }))
        .map((each) => each.ariaLabel ?? each.textContent),
    );
  // Three of them are beside the terminals' tabs: the plus, Type on several and Maximize.
  expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(30);

  await student.focusTerminal('node1');
  await student.type(
    'pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90',
    'node1',
  );
  await student.type(
    'pcs property set stonith-enabled=false; pcs resource create address IPaddr2 ip=192.168.90.200 --wait',
    'node1',
  );
  await expect(screen.timeStrip().or(screen.timeline()).or(screen.subjectButtons())).toHaveCount(0);
  for (const name of ['Faults', 'Details']) await expect(page.getByRole('button', { name, exact: true })).toBeVisible();

  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 30', 'host');
  await expect(screen.timeStrip()).toBeVisible();
  await expect(page.getByRole('button', { name: /pause|freeze/i })).toHaveCount(1);
  await expect(page.locator('[data-machine="host"] .xterm-helper-textarea')).toBeFocused();
  await screen.expectLayout('fault');
  expect(await accessibilityProblems(page)).toEqual([]);

  await student.type('virsh start node1; sleep 90', 'host');
  await student.showWholeText();
  await page.getByRole('button', { name: 'Test my cluster' }).click();
  await expect(page.locator('.finish')).toContainText('completed', { timeout: 60_000 });
  await student.showDetails();
  await expect(screen.headline('good')).toContainText('Fencing is disabled');
});

test('a layout that the user has arranged survives a reload and a fault, until it is reset', async ({ page }) => {
  const screen = new LabScreen(page);
  const { student } = screen;
  const width = async () => Math.round((await screen.part('lab').boundingBox())?.width ?? 0);
  await student.open('en', { address: './#cluster=pair' });
  const fitted = await width();
  await page.mouse.move(fitted + 2, 400);
  await page.mouse.down();
  await page.mouse.move(fitted + 102, 400, { steps: 3 });
  await page.mouse.up();
  await expect.poll(width).toBeGreaterThan(fitted + 90);

  await page.reload();
  await student.focusTerminal('host');
  await student.type('virsh destroy node1', 'host');
  await expect(screen.timeStrip()).toBeVisible();
  expect(await width()).toBeGreaterThan(fitted + 90);

  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Reset the layout' }).click();
  await expect.poll(width).toBe(fitted);
});

test('at 150 % zoom the goal and all of the disks are in view', async ({ page }) => {
  await page.setViewportSize({ width: 911, height: 512 });
  const screen = new LabScreen(page);
  await screen.student.open('ko', { lab: 'lvm', machine: 'node3', details: true });
  const column = new LabColumn(page);
  await column.openStep(1);
  await expect(column.goal('identity')).toBeInViewport();
  await expect(column.nextButton).toBeInViewport({ ratio: 1 });
  await page.getByRole('tab', { name: '구성도' }).click();
  await expect(screen.tableRows().last()).toBeInViewport({ ratio: 0.95 });
});

test('the terminals keep their order when a machine comes back', async ({ page }) => {
  const screen = new LabScreen(page);
  const { student } = screen;
  await student.open('en', { lab: 'first-cluster' });
  await student.focusTerminal('host');
  await student.type('virsh destroy node2; virsh undefine node2', 'host');
  await expect(page.getByRole('tab')).toHaveCount(4);
  await page.goto('./#lab=cluster-lab');
  await expect(page.getByRole('tab')).toHaveText(['host', 'node1', 'node2', 'node3', 'node4']);
});

test('a link that asks for the browser shows it beside the picture', async ({ page }) => {
  const screen = new LabScreen(page);
  await screen.student.chooseSettings('en');
  for (const lab of ['wordpress', 'lvm']) {
    await page.goto(`./#lab=${lab}&browser`);
    await expect.poll(() => page.evaluate(() => history.state?.lab)).toBe(lab);
    await expect(screen.picture()).toBeVisible();
    await expect(page.getByRole('region', { name: 'Browser' })).toBeVisible();
  }
});
