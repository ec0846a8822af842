import { readFile } from 'node:fs/promises';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { checkResults, handIn, rowOf, tamper } from './class';
import { Instructor } from './instructor';
import { Student } from './student';

async function accessibilityProblems(page: Page) {
  return (await new AxeBuilder({ page }).exclude('.xterm').analyze()).violations;
}

test.use({ locale: 'en-US', viewport: { width: 1366, height: 768 }, actionTimeout: 30_000 });

test('a lab is written from nothing, proved, handed out, solved and checked', { tag: '@everyday' }, async ({
  page,
  browser,
  baseURL,
}) => {
  const solution = ['hostnamectl set-hostname web1', 'echo welcome > /etc/motd'];
  const instructor = new Instructor(page);
  await instructor.startDraft();
  await instructor.append('en.md', '\nCall node1 **web1**.');
  await expect(instructor.panel('Preview').locator('strong')).toHaveText('web1');
  await instructor.append('solution.sh', solution.map((line) => `node1# ${line}\n`).join(''));
  await instructor.type('node1', ...solution);
  await page.keyboard.press('Control+F6');
  await expect(instructor.button('Start over')).toBeFocused();

  // With one goal missing, the prover reports the step that no goal detects.
  const name = 'hostname | grep web1';
  await instructor.writeGoals({ name });
  expect(await instructor.prove()).toBe(false);
  await expect(page.locator('tr[data-holds="false"]')).toContainText([/echo welcome.*solution\.sh:2.*no goal/]);
  await instructor.writeGoals({ name, motd: 'grep welcome /etc/motd' });
  await page.getByRole('tab', { name: 'Goals and hints' }).click();
  await expect(page.locator('[data-verdict="met"]')).toHaveCount(2);
  await instructor.button('Start over').click();
  await expect(page.locator('[data-verdict="unmet"]')).toHaveCount(2);
  expect(await instructor.prove()).toBe(true);
  expect.soft(await accessibilityProblems(page)).toEqual([]);
  const link = await instructor.link();

  const profile = await browser.newContext({ baseURL });
  const student = new Student(await profile.newPage());
  await student.open('en', { address: link });
  await expect(student.page.locator('.prose')).toContainText('Call node1 web1.');
  await expect(student.page.locator('[data-verdict="unmet"]')).toHaveCount(2);
  await student.focusTerminal('node1');
  for (const line of solution) await student.type(line, 'node1');
  await student.waitForGoals();
  const { file } = await handIn(student.page, 'Student 1');
  await profile.close();

  await checkResults(page, link, { 'honest.json': file, 'tampered.json': tamper(file) });
  await expect(rowOf(page, 'honest.json')).toHaveAttribute('data-standing', 'passed');
  await expect(rowOf(page, 'tampered.json')).toHaveAttribute('data-standing', 'refused');
  await expect(rowOf(page, 'tampered.json')).toContainText('claims verdicts');
});

test('the editor completes a goal from schema and world, and marks a mistake in its line', async ({ page }) => {
  const instructor = new Instructor(page);
  const { keyboard } = page;
  const take = async (typed: string, offer: string) => {
    await keyboard.type(typed);
    await expect(page.locator('.suggest-widget.visible .focused')).toContainText(offer);
    await keyboard.press('Tab');
  };
  await instructor.startDraft();
  await expect(instructor.button('Start over')).toBeEnabled();
  await instructor.append('solution.sh', 'node1# hostname web1');
  await instructor.append('lab.yaml', '');
  await keyboard.press('Shift+ArrowUp');
  await take('goa', 'goals');
  for (const text of ['name', '이름', 'The name']) {
    await keyboard.type(text);
    await keyboard.press('Tab');
  }
  await take('machines.node1.hostn', 'node1.example.com');
  for (const text of [" == 'web1' ", 'x', 'y']) {
    await keyboard.type(text);
    await keyboard.press('Tab');
  }
  await expect(page.locator('.token-string')).toHaveText("'web1'");
  await instructor.append('lab.yaml', '\n');
  await keyboard.press('Shift+Home');
  await take('unai', 'unaided');
  await take('t', 'true');
  await expect(instructor.panel('Problems')).toContainText('No problems');
  await instructor.editor.getByText('checks').hover();
  await expect(page.locator('.monaco-hover:visible')).toContainText('All must pass');

  await instructor.append('solution.sh', '\nnod1# true');
  await expect(instructor.panel('Problems')).toContainText(/solution\.sh:2.*nod1.*node1/);
  await expect(page.locator('.squiggly-error')).toHaveCount(1);
  await keyboard.press(process.platform === 'darwin' ? 'Control+Shift+m' : 'Control+m');
  await keyboard.press('Tab');
  await expect(page.locator('.editor:focus-within')).toHaveCount(0);
});

test('drafts outlive a reload and a second tab, and come back from zip, link and folder', async ({ page, context }) => {
  const instructor = new Instructor(page);
  const preview = instructor.panel('Preview');
  await instructor.startDraft();
  const other = new Instructor(await context.newPage());
  await other.page.goto(page.url());
  await expect(other.editor).toBeVisible();
  await instructor.append('en.md', 'Mine');
  await other.append('en.md', 'Theirs');
  await expect(other.page.locator('.notice')).toContainText('Both versions are kept');
  await other.page.close();
  await page.reload();
  await expect(preview).toContainText('Mine');

  const link = await instructor.link({ withSolutions: true });
  const [zip] = await Promise.all([page.waitForEvent('download'), instructor.saveAs('Zip with solutions')]);
  await instructor.button('New or open').click();
  await expect(instructor.button(/^A new lab \d/)).toHaveCount(2);
  await instructor.importZip(Buffer.from('no zip'));
  await expect(page.locator('.notice')).toContainText('lab.zip');
  expect.soft(await accessibilityProblems(page)).toEqual([]);
  await instructor.importZip(await readFile(await zip.path()));
  await expect(preview).toContainText('Mine');
  await instructor.button('New or open').click();
  await page.getByText('Import files or a link').click();
  await page.getByRole('textbox').fill(link);
  await page.keyboard.press('Enter');
  await expect(preview).toContainText('Mine');

  await instructor.button('New or open').click();
  await page.getByText('Import files or a link').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), instructor.button('A folder…').click()]);
  await chooser.setFiles('labs/score');
  await expect(instructor.editor).toContainText('id: score');
  await page.keyboard.press('Control+Enter');
  await instructor.button('Cancel').click();
  await expect(page.locator('[data-proof]')).toContainText('Cancelled');
});

test("a lab begins in the student's cluster, which stays as it is", async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { theme: 'dark' });
  await expect(page.locator('[data-goal]').first()).toBeAttached();
  await student.focusTerminal('node1');
  await student.type('touch of-student', 'node1');
  await expect(page.locator('.status-line')).toContainText('Saved');
  const instructor = new Instructor(page);
  await page.goto('./studio.html');
  await instructor.button('Make a scenario').click();
  await instructor.button(/^My current cluster/).click();
  await instructor.type('node1', 'mv of-student of-studio');
  expect(await student.type('ls', 'node1')).toContain('of-studio');
  expect.soft(await accessibilityProblems(page)).toEqual([]);
  await student.open('en');
  await expect(page.locator('[data-goal]').first()).toBeAttached();
  await student.focusTerminal('node1');
  expect(await student.type('ls', 'node1')).toContain('of-student');
  expect(await student.screen('node1')).not.toContain('of-studio');
});

test('the manual is read offline, by keyboard', async ({ page, context }) => {
  const downloaded = page.waitForResponse(/Manual-.*\.js/);
  await page.goto('studio.html');
  await (await downloaded).finished();
  await page.waitForLoadState('networkidle');
  await context.setOffline(true);

  const opener = page.getByRole('button', { name: 'Manual' });
  await opener.press('Enter');
  const manual = page.locator('.manual');
  const heading = (name: string) => manual.getByRole('heading', { name, exact: true });
  await expect(heading('For instructors')).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(manual.getByRole('link', { name: '한국어' }).and(page.locator(':focus'))).toBeVisible();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(heading('HTTPS')).toBeFocused();
  await manual.getByRole('navigation').getByRole('link', { name: 'Writing labs' }).press('Enter');
  await manual.getByRole('link', { name: 'locks' }).press('Enter');
  await expect(heading('Locks')).toBeFocused();
  await expect(heading('Locks')).toBeInViewport();
  await page.goBack();
  await expect(heading('Writing labs')).toBeFocused();
  await manual.getByRole('link', { name: 'its fields' }).press('Enter');
  await expect(manual.getByRole('row', { name: /^passMark/ })).toContainText('percentage of the points');
  expect.soft(await accessibilityProblems(page)).toEqual([]);

  await page.getByRole('button', { name: 'Close the manual' }).press('Enter');
  await expect(manual).toBeHidden();
  await expect(opener).toBeFocused();
  await opener.press('Enter');
  await expect(heading('The fields of lab.yaml')).toBeVisible();
});

test('a dialog copies its link without the clipboard API, as on plain HTTP', async ({ page }) => {
  await page.addInitScript(() => Object.assign(navigator.clipboard, { writeText: undefined }));
  const instructor = new Instructor(page);
  await instructor.startDraft();
  await instructor.saveAs('Link');
  // An empty draft has problems, so it has no student edition.
  await page.getByLabel('Student edition').uncheck();
  const link = await page.getByRole('textbox', { name: 'Link for students' }).inputValue();
  await page.getByRole('dialog').getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(link);
});

test('a pasted exercise is corrected, and becomes a lab that is proved in Files', async ({ page }) => {
  const instructor = new Instructor(page);
  const exercise = [
    '# Open <img src=x> the port',
    '```',
    '[root@web1 ~]# firewall-cmd --permanent --add-service=htp',
    '[root@web1 ~]# firewall-cmd --reload',
    'success',
    '```',
  ].join('\n');
  await instructor.paste(exercise);
  await page.getByLabel('Machine 1, Card 1: Address').fill('10.1.2.3');
  await instructor.button('Apply').click();
  await instructor.next('Set it up', 'Build it');
  await expect(instructor.step(1)).toContainText('INVALID_SERVICE');

  await instructor.step(1).getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByRole('textbox', { name: 'Commands' }).fill('firewall-cmd --permanent --add-service=http');
  await instructor.button('Apply').click();
  await instructor.waitForNotebook();
  await instructor.button('Confirm the plan').click();
  await instructor.button('Files').click();
  await expect(instructor.panel('Preview').locator('h1')).toHaveText('Open <img src=x> the port');
  await expect(instructor.editor).toContainText('10.1.2.3');

  await instructor.button('Steps').click();
  await instructor.next('Choose the test', 'Write the ticket');
  await page.getByLabel('Hide the commands from students').check();
  await instructor.waitForNotebook();
  await instructor.button('Files').click();
  await expect(instructor.panel('Preview').locator('[lang]')).toContainText('Your task on web1');
  await expect(instructor.panel('Preview').locator('[lang]')).not.toContainText('firewall-cmd');
  expect(await instructor.prove()).toBe(true);
});
