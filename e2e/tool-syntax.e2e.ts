import { expect, test } from '@playwright/test';
import { Student } from './student';

test('newer syntax gets the real error and a note with the line to type, in challenge mode too', async ({ page }) => {
  const student = new Student(page);
  await student.open('ko', { address: './#lab=tie-breaker&mode=challenge' });
  await student.focusTerminal('node1');
  await student.type('pcs constraint config --output-format=text', 'node1');
  const note = page.getByRole('region', { name: '다른 버전의 문법' });
  await expect(note).toContainText('pcs 0.11.6부터');
  expect(await student.screen('node1')).toMatch(/is not supported in this\s*command\n\[root@node1 ~\]#$/);
  await note.getByRole('button', { name: /node1/ }).click();
  await expect.poll(() => student.screen('node1')).toMatch(/# pcs constraint config$/);
});

test('with the current tools a chapter respells its commands, except those that it compares', async ({ page }) => {
  await new Student(page).open('en', { address: './#lab=tie-breaker&tools=current' });
  await page.goto('./#course=resource');
  await expect(page.locator('.course-text')).toContainText('Dummy group shop --future && pcs status wait');
  await page.goto('./#course=versions');
  await expect(page.locator('.course-text')).toContainText('Dummy --group shop --wait');
  const warned = page.locator('.course-comparison').nth(1).getByRole('region');
  await expect(warned).toContainText(['pcs 0.11.5', 'Deprecation Warning']);
});
