import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { axeOf } from './axe';

const sample = (name: string) => readFileSync(`test/pasted/samples/${name}.txt`, 'utf8');

test.use({ locale: 'en-US' });

test('pasted text opens as an incident, and stays in the box so that more can be added', async ({ page }) => {
  await page.goto('./#incident');
  const [box, submit] = [
    page.getByLabel('Paste what you have'),
    page.getByRole('button', { name: 'Explain this text' }),
  ];
  await expect(submit).toBeDisabled();
  await box.fill(sample('status-3'));
  expect((await axeOf(page).include('.incident-paste').analyze()).violations).toEqual([]);
  await submit.click();
  await expect(page.getByText('The status shows web as stopped or failed.')).toBeVisible();
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await expect(box).toHaveValue(sample('status-3'));
  await box.fill(`${sample('status-3')}[root@n1 ~]# pcs config\n${sample('pcs-0.12')}`);
  await submit.click();
  await expect(page.getByRole('button', { name: /Rehearse/ })).toBeVisible();
});
