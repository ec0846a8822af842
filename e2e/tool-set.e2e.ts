import { expect, test } from '@playwright/test';
import { Student } from './student';

test.use({ locale: 'en-US', viewport: { width: 1366, height: 768 } });

const [COURSE, CURRENT] = ['pcs 0.11.5 · Pacemaker 2.1.5', 'pcs 0.12 · Pacemaker 3.0'];

test('the tool set is chosen, remembered and shown, and switching loses no work', async ({ page }) => {
  const student = new Student(page);
  const inUse = () => student.about();
  const type = async (line: string) => {
    await student.focusTerminal('node1');
    return student.type(line, 'node1');
  };

  await page.goto('./#catalogue');
  await page.getByLabel('pcs and Pacemaker versions').selectOption('current');
  await page.reload();
  await expect(page.getByLabel('pcs and Pacemaker versions')).toHaveValue('current');
  await student.chooseLab('first-cluster');
  // The terminals are cleared when the lab opens.
  await expect(page.getByText('There is no cluster yet').first()).toBeVisible();
  await expect.poll(inUse).toContain(CURRENT);
  expect(await type('rpm -q pcs')).toContain('pcs-0.12');

  await page.goto('./#lab=first-cluster&tools=course');
  await expect(page.locator('.status-notice')).toContainText(`Your work here keeps ${CURRENT}`);
  await expect(page).toHaveURL(/#lab=first-cluster$/);
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Start over' }).click();
  await page.getByRole('dialog').getByLabel('pcs and Pacemaker versions').selectOption('course');
  await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  await expect.poll(inUse).toContain(COURSE);
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect.poll(inUse).toContain(CURRENT);

  await page.goto('./#cluster=trio&tools=current');
  await page.reload();
  await expect(page.locator('.topology-head')).toContainText('healthy');
  await expect.poll(inUse).toContain(CURRENT);
  expect(await type('pcs status | grep DC')).toContain('version 3.0.0');
});
