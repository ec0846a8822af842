import { expect, test } from '@playwright/test';
import { Student } from './student';

const endless = [
  { name: 'yes', line: 'yes' },
  { name: 'an endless loop', line: 'while true; do :; done' },
  { name: 'an endless loop that prints', line: 'while true; do echo again; done' },
];

for (const { name, line } of endless) {
  test(`${name} leaves the page responsive, and Ctrl-C ends it`, async ({ page }) => {
    const student = new Student(page);
    await student.open('en');
    await student.focusTerminal('node1');
    await page.keyboard.type(line);
    await page.keyboard.press('Enter');
    await page.waitForTimeout(1_000);
    await student.showTime();
    await page.getByRole('button', { name: 'Simulation speed: 1×' }).click();
    await page.getByRole('menuitemradio', { name: '10×' }).click();
    await expect(page.getByRole('button', { name: 'Simulation speed: 10×' })).toBeVisible();
    await page.locator('.terminal-panel[data-machine="node1"] .xterm-helper-textarea').focus();
    await page.keyboard.press('Control+c');
    await student.waitForPrompt('node1');
    expect(await student.type('echo alive', 'node1')).toContain('alive');
  });
}
