import { readFile } from 'node:fs/promises';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { Instructor } from './instructor';
import { Student } from './student';

test.use({ locale: 'en-US', viewport: { width: 1366, height: 768 }, actionTimeout: 30_000 });

const EXERCISE = `# A notice

The servers are web1 (10.1.1.11) and web2 (10.1.1.12).

    [root@web1 ~]# echo closed > /srv/board/notice

Never run this twice:

    [root@web1 ~]# useradd kim
`;

async function expectAccessible(page: Page): Promise<void> {
  expect.soft((await new AxeBuilder({ page }).exclude('.xterm').analyze()).violations).toEqual([]);
}

test('an exercise is corrected in place, keeps its corrections, and is proved', async ({ page }) => {
  test.slow();
  const instructor = new Instructor(page);
  await page.goto('./studio.html');
  await instructor.button(/^Paste an exercise/).click();
  await page.getByLabel('The exercise').fill(EXERCISE);
  await instructor.button('Import').click();
  await instructor.waitForNotebook();
  await expect(instructor.step(1)).toContainText('No such file or directory');
  await expectAccessible(page);

  await test.step('an unconfirmed plan blocks every way of handing out', async () => {
    for (const format of ['Link', 'Zip with solutions', 'Folder']) {
      await instructor.saveAs(format);
      await expect(page.getByRole('contentinfo')).toContainText('Confirm the plan');
      await expect(page.getByText('Is this what your text asks')).toBeFocused();
      await instructor.button('Close').click();
    }
    await instructor.step(2).getByRole('button', { name: 'Run', exact: true }).click();
    await instructor.step(2).getByRole('button', { name: 'web2' }).click();
    await instructor.waitForNotebook();
    await instructor.button('Confirm the plan and goals').click();
  });

  await test.step('a command typed at the failure becomes a step', async () => {
    await instructor.button('Open a terminal here').click();
    await instructor.type('web1', 'ls /srv', 'mkdir /srv/board');
    await instructor.button('Add before step 1').click();
    await expect(instructor.step(1)).toContainText('mkdir /srv/board');
    await instructor.waitForNotebook();
    await expect(instructor.step(2)).toContainText(/Goal:.*notice/);
  });

  await test.step('a reworded goal survives an edit and a reload', async () => {
    await instructor.button(/^Change the goal.*notice/).click();
    await page.getByRole('menuitem', { name: 'Reword' }).click();
    await page.getByLabel('What students read').fill('The board says that we are closed.');
    await instructor.button('Apply').click();
    await instructor.button('Edit the text').click();
    const text = page.getByLabel('The exercise');
    await text.fill((await text.inputValue()).replace('Never run this twice', 'Do not forget the account'));
    await instructor.button('Apply').click();
    await expect(page.locator('[data-saving=saved]')).toBeVisible();

    await page.reload();
    await instructor.waitForNotebook();
    await expect(instructor.step(2)).toContainText('The board says that we are closed.');
    await expect(instructor.step(3).getByRole('button', { pressed: true })).toHaveText(['Run', 'web2']);
  });

  await test.step('another solution is accepted', async () => {
    await instructor.button('Try another solution').click();
    await page.getByLabel('Commands of the other').fill('web1# mkdir /srv/board; echo closed > /srv/board/notice');
    await instructor.button('Grade').click();
    await expect(instructor.panel('Another solution')).toContainText(/This solution fails.*kim/);
    await expectAccessible(page);
    await instructor.button('This should pass').click();
    await instructor.waitForNotebook();
    await expect(instructor.panel('Another solution')).toContainText('This solution passes.');
    await expect(instructor.step(3)).toContainText('Not checked');
  });

  expect(await instructor.prove()).toBe(true);
  expect(await instructor.link()).toContain('#labzip=');

  await test.step('its zip opens as the same notebook', async () => {
    const download = page.waitForEvent('download');
    await instructor.saveAs('Zip with solutions');
    const zip = await readFile(await (await download).path());
    await instructor.button('New or open').click();
    await instructor.importZip(zip);
    await instructor.waitForNotebook();
    await expect(instructor.step(2)).toContainText('The board says that we are closed.');
    await expect(instructor.button('Discard my edits')).toBeHidden();
  });
});

const MISREAD = [
  '# A notice',
  'Log in to press3 as root.',
  '```sh\nmkdir /srv/board\necho closed > /srv/board/notice\necho "Floor 1" > /srv/board/place\n```',
  'Put this into /srv/board/notice:',
  '```\nopen\n```',
  'We have moved up one floor, so correct that:',
  '```sh\nvi /srv/board/place\n```',
  'The editors need a group.',
  'A common mistake looks like this:',
  '```sh\nchmod 777 /srv/board\nchmod 666 /srv/board/notice\n```',
  'Look at the result:',
  '```sh\ncat /srv/board/*; getent group editors; stat -c %a /srv/board/notice\n```',
].join('\n\n');

test('misreadings are corrected in the plan, without rewording', async ({ page }) => {
  const instructor = new Instructor(page);
  const plan = page.getByRole('group', { name: 'Plan', exact: true });
  const buttonAt = (hasText: string, name: string) =>
    plan.getByRole('listitem').filter({ hasText }).getByRole('button', { name, exact: true });

  await page.goto('./studio.html');
  await instructor.button(/^Paste an exercise/).click();
  await page.getByLabel('The exercise').fill(MISREAD);
  await instructor.button('Import').click();
  await instructor.waitForNotebook();
  await expect(plan).toContainText('First choose how step 4 writes its file.');
  await expect(instructor.button('Confirm the plan and goals')).toBeDisabled();
  await expect(plan.getByLabel('How the file is written').getByRole('button', { pressed: true })).toHaveCount(0);
  await expectAccessible(page);

  await buttonAt('Put this', 'Replace').click();
  await buttonAt('A common mistake', 'Show only').click();

  await buttonAt('We have moved', 'Make the edit…').click();
  const file = plan.getByRole('textbox', { name: 'A file’s text' });
  await expect(file).toHaveValue('Floor 1\n');
  await file.fill('Floor 2\n');
  await instructor.button('Apply').click();

  await buttonAt('need a group', 'Add a step').click();
  await plan.getByRole('textbox', { name: 'Commands' }).fill('groupadd editors');
  await instructor.button('Apply').click();
  await expect(instructor.step(10)).toContainText(/lines\)open\s+Floor 2\s+editors:\S+\s+644/);

  await instructor.waitForNotebook();
  await instructor.button('Confirm the plan and goals').click();
  await instructor.saveAs('Link');
  await expect(page.getByRole('group', { name: 'Are the machines named correctly?' })).toBeFocused();
  await instructor.button('Keep the names').click();
  await instructor.waitForNotebook();
  expect(await instructor.link()).toContain('#labzip=');
});

test('a pasted guide is corrected, and its machines start at a step', async ({ page }) => {
  const student = new Student(page);
  const notebook = new Instructor(page);
  await student.chooseSettings('en');
  await page.goto('./#machines');
  await page.getByLabel('Paste a hosts file').fill(EXERCISE);
  await notebook.button('Run and correct its steps').click();
  await notebook.waitForNotebook();

  await notebook.button('Add a step before').click();
  await page.getByRole('textbox', { name: 'Commands' }).fill('mkdir /srv/board');
  await expectAccessible(page);
  await notebook.button('Apply').click();
  await expect(notebook.panel('Steps')).toContainText('No step failed.');

  await notebook.button('Edit step 3, or add one').click();
  await page.getByRole('menuitem', { name: 'Open a terminal here' }).click();
  await student.waitForPrompt('web1');
  expect(await student.type('cat /srv/board/notice', 'web1')).toContain('closed');
  await expect(page.locator('.prose').first()).toContainText('mkdir /srv/board');
});

const GUESSED = [
  '# A worker',
  'The cluster is not needed yet. The servers are app1 (10.1.1.11), app2 (10.1.1.12) and app3 (10.1.1.13).',
  'On the two licensed nodes:',
  '```sh\nuseradd kim\n```',
  '```ini app1 file=/etc/systemd/system/job.service\n[Service]\nUser=kim\nNice=5\nExecStart=/usr/bin/sleep infinity\n```',
  '```sh app1\nsystemctl start job\n```',
].join('\n\n');

test('the plan marks guessed machines and unchecked lines, and is confirmed with its goals', async ({ page }) => {
  const instructor = new Instructor(page);
  const plan = page.getByRole('group', { name: 'Plan', exact: true });
  const machines = plan.getByRole('group', { name: 'Machines' }).first();

  await page.goto('./studio.html');
  await instructor.button(/^Paste an exercise/).click();
  await page.getByLabel('The exercise').fill(GUESSED);
  await instructor.button('Import').click();
  await expect(plan).toBeVisible({ timeout: 120_000 });
  await instructor.button('Stop').click();
  await plan.getByRole('button', { name: 'Run again' }).click();
  await instructor.waitForNotebook();
  await expect(plan).toContainText('Where it runs is a guess.');
  await expect(plan.locator('pre')).toHaveText(/User=kim\s+Nice=5Not checked\s+ExecStart=\S+ infinity$/);
  await expectAccessible(page);

  await machines.getByRole('button', { name: 'Several machines' }).click();
  await page.getByRole('menuitem', { name: 'Also on app2' }).click();
  await expect(machines.getByRole('button', { pressed: true })).toHaveText(['app1', 'app2']);
  await expect(plan).not.toContainText('Where it runs is a guess.');
  await instructor.waitForNotebook();
  await expect(plan.getByRole('region', { name: 'Goals' })).toContainText('On app1 and app2, the account kim exists.');

  await instructor.button('Confirm the plan and goals').click();
  await expect(instructor.panel('Goals')).toBeVisible();
  await expect(instructor.step(2)).toContainText('Nice=5Not checked');
});
