import { expect, test } from '@playwright/test';
import { accessibilityProblems } from './axe';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

test("a command's effects and a wrong machine are shown, except in a challenge", async ({ page }) => {
  const student = new Student(page);
  const line = page.getByRole('region', { name: 'What changed?' });
  const history = page.getByRole('dialog', { name: 'What changed?' });
  await student.open('en', { lab: 'node-add-remove', details: true });
  await student.focusTerminal('node1');

  await student.type('firewall-cmd --add-port=81/tcp', 'node1');
  await expect(line).toContainText('node1: 81/tcp is open until the next reload or reboot.');

  await student.type('hostnamectl set-hostname node4.example.com', 'node1');
  await expect(line).toContainText('The lab gives this command for node4, but it ran on node1.');

  await line.getByRole('button', { name: 'History' }).click();
  await expect(history.getByRole('listitem')).toContainText(['but it ran on node1', '81/tcp is open']);
  expect.soft(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Escape');

  await student.chooseMode('Challenge');
  await expect(line).toBeHidden();
});
