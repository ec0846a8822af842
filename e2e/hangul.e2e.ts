import { expect, test } from '@playwright/test';
import { Student } from './student';

test('a Hangul syllable typed through an IME arrives once', async ({ page, context }) => {
  const student = new Student(page);
  await student.open('ko');
  await student.focusTerminal('node1');
  const devtools = await context.newCDPSession(page);
  await page.keyboard.type('echo ');
  for (const syllable of [
    ['ㅎ', '하', '한'],
    ['ㄱ', '그', '글'],
  ]) {
    for (const text of syllable) {
      await devtools.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    }
    await devtools.send('Input.insertText', { text: syllable.at(-1) ?? '' });
    await page.waitForTimeout(50);
  }
  await page.waitForTimeout(100);
  await page.keyboard.press('Enter');
  await expect.poll(() => student.screen('node1')).toMatch(/# echo 한글\n한글\n/);
});

test('Hangul arrives from the events with which Apple’s WebKit composes it', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' }));
  const student = new Student(page);
  await student.open('ko');
  await student.focusTerminal('node1');
  await page.keyboard.type('echo ');

  // Each key first rewrites the field, and goes down afterwards. Fast typists release none of them in between.
  await page.evaluate(() => {
    const field = document.activeElement as HTMLTextAreaElement;
    const start = field.value;
    for (const text of ['ㅎ', '하', '한', '한ㄱ', '한그', '한글', '한그리', '한그릴', '한그리']) {
      const isNew = /[ㄱ-ㅎ]$/.test(text);
      const edit = { inputType: isNew ? 'insertText' : 'insertReplacementText', data: text.at(-1), bubbles: true };
      field.dispatchEvent(new InputEvent('beforeinput', edit));
      field.value = start + text;
      field.dispatchEvent(new InputEvent('input', { ...edit, composed: true }));
      field.dispatchEvent(new KeyboardEvent('keydown', { keyCode: 229, bubbles: true }));
    }
  });
  await page.keyboard.type(' ok\n');
  await expect.poll(() => student.screen('node1')).toMatch(/# echo 한그리 ok\n한그리 ok\n/);
});

test('a command typed on the Hangul layout is offered in Latin letters', async ({ page, context }) => {
  const student = new Student(page);
  await student.open('ko');
  await student.focusTerminal('node1');
  const devtools = await context.newCDPSession(page);
  for (const text of ['ㅕ', 'ㅔ', '샤', 'ㅡ', 'ㄷ']) await devtools.send('Input.insertText', { text });
  await page.keyboard.press('Enter');
  await expect.poll(() => student.screen('node1')).toMatch(/-bash: ㅕㅔ샤ㅡㄷ: command not found/);
  const offer = page.locator('.terminal-panel[data-machine="node1"] .terminal-offer button');
  await expect(offer).toHaveText('uptime');
  await offer.click();
  await expect(offer).toBeHidden();
  await expect.poll(() => student.screen('node1')).toMatch(/# uptime$/);
  await page.keyboard.press('Enter');
  await expect.poll(() => student.screen('node1')).toMatch(/load average/);
});

test('Hangul at a password prompt gets a hint that shows nothing of the password', async ({ page }) => {
  const student = new Student(page);
  await student.open('en');
  await student.focusTerminal('node1');
  await page.keyboard.type('passwd\n');
  await expect.poll(() => student.screen('node1')).toContain('New password:');

  const terminal = page.locator('.terminal-panel[data-machine="node1"]');
  await page.keyboard.insertText('ㅊ두샌');
  await expect(terminal.getByRole('status')).toContainText('You typed Hangul');
  await expect(terminal).not.toContainText(/ㅊ두샌|centos/);

  await page.keyboard.press('Control+u');
  await expect(terminal.getByRole('status')).toBeHidden();
});
