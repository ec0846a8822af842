import { readFile } from 'node:fs/promises';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { Instructor } from './instructor';
import { ScenarioAuthor } from './scenario-author';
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

const CLOSED = 'The board says that we are closed.';

test('an exercise is corrected in the six steps, keeps its corrections, and is proved', async ({ page }) => {
  test.slow();
  const instructor = new Instructor(page);
  const goals = page.getByRole('list', { name: 'Goals' });
  await instructor.paste(EXERCISE);
  await instructor.waitForNotebook();
  await expectAccessible(page);
  await instructor.next('Set it up', 'Build it');
  await expect(instructor.step(1)).toContainText('No such file or directory');
  await expectAccessible(page);

  await test.step('an unconfirmed plan blocks every way of handing out', async () => {
    await expect(instructor.button('Next: Choose the test')).toBeDisabled();
    await instructor.button('Files').click();
    for (const format of ['Link', 'Zip with solutions']) {
      await instructor.saveAs(format);
      await expect(page.getByRole('contentinfo')).toContainText('confirm the plan');
      await instructor.button('Close').click();
    }
    await instructor.button('Steps').click();
    await instructor.rowOf(2).getByRole('button', { name: 'Run', exact: true }).click();
    await instructor.rowOf(2).getByRole('button', { name: 'web2' }).click();
    await instructor.waitForNotebook();
    await instructor.button('Confirm the plan').click();
  });

  await test.step('a terminal shows why a step fails, and the missing one is added', async () => {
    await instructor.button('Open a terminal here').click();
    await instructor.type('web1', 'ls -d /srv /srv/board');
    await instructor.button('Back to the plan').click();
    await instructor.button('Add a step before').click();
    await page.getByRole('textbox', { name: 'Commands' }).fill('mkdir /srv/board');
    await instructor.button('Apply').click();
    await expect(instructor.step(1)).toContainText('mkdir /srv/board');
    await instructor.waitForNotebook();
  });

  await test.step('a goal is reworded, another is dropped, and a check is added', async () => {
    await instructor.next('Choose the test');
    await goals
      .getByRole('listitem', { name: /notice/ })
      .getByRole('button', { name: 'Reword' })
      .click();
    await page.getByRole('textbox', { name: 'What students read' }).fill(CLOSED);
    await instructor.button('Apply').click();
    await goals.getByRole('checkbox', { name: /kim/ }).uncheck();

    await instructor.button('Add a check').click();
    await page.getByLabel('What students read').fill('The notice is not empty');
    await page.getByLabel('A command that succeeds').fill('test -s /srv/board/notice');
    await page.getByLabel('Run it on').selectOption('web1');
    await instructor.button('Add').click();
    await instructor.waitForNotebook();
    await expect(instructor.panel('What the test leaves open')).toContainText('web2# useradd kim');
    await expectAccessible(page);
  });

  await test.step('new words open the plan again, and the choices survive a reload', async () => {
    await instructor.next('Write the ticket');
    const text = page.getByLabel('The exercise');
    await text.fill((await text.inputValue()).replace('Never run this twice', 'Do not forget the account'));
    await instructor.button('Apply').click();
    await instructor.button('Check the plan').click();
    await instructor.button('Confirm the plan').click();
    await instructor.waitForNotebook();
    await expect(instructor.rowOf(3).getByRole('button', { pressed: true })).toHaveText(['Run', 'web2']);
    await expect(page.locator('[data-saving=saved]')).toBeVisible();

    await page.reload();
    await instructor.waitForNotebook();
    await expect(goals.getByRole('checkbox', { name: CLOSED })).toBeChecked();
    await expect(goals.getByRole('checkbox', { name: /kim/ })).not.toBeChecked();
    await expect(goals).toContainText('The notice is not empty');
  });

  await instructor.button('Hand it out').click();
  await new ScenarioAuthor(page).expectProof();
  await expect(page.locator('[data-loose]')).toContainText('web2# useradd kim');
  await expect(page.getByRole('textbox', { name: 'Link for students' })).toHaveValue(/#labzip=/);

  await test.step('its zip opens in the same steps', async () => {
    const download = page.waitForEvent('download');
    await instructor.button('Save a zip with solutions').click();
    const zip = await readFile(await (await download).path());
    await instructor.button('New or open').click();
    await instructor.importZip(zip);
    await instructor.waitForNotebook();
    await expect(goals).toContainText(CLOSED);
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

  await instructor.paste(MISREAD, { confirms: false });
  await instructor.waitForNotebook();
  await expect(instructor.button('Next: Set it up')).toBeDisabled();
  await instructor.button('Confirm the machines').click();
  await instructor.next('Set it up', 'Build it');
  await instructor.waitForNotebook();
  await expect(plan).toContainText('First choose how step 4 writes its file.');
  await expect(instructor.button('Confirm the plan')).toBeDisabled();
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
  await instructor.button('Confirm the plan').click();
  await instructor.button('Files').click();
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

test('the plan marks guessed machines, and the test names an unchecked file', async ({ page }) => {
  const instructor = new Instructor(page);
  const plan = page.getByRole('group', { name: 'Plan', exact: true });
  const machines = plan.getByRole('group', { name: 'Machines' }).first();

  await instructor.paste(GUESSED);
  await instructor.next('Set it up', 'Build it');
  await expect(plan).toBeVisible({ timeout: 120_000 });
  await instructor.waitForNotebook();
  await expect(plan).toContainText('Where it runs is a guess.');
  await expectAccessible(page);

  await machines.getByRole('button', { name: 'Several machines' }).click();
  await page.getByRole('menuitem', { name: 'Also on app2' }).click();
  await expect(machines.getByRole('button', { pressed: true })).toHaveText(['app1', 'app2']);
  await expect(plan).not.toContainText('Where it runs is a guess.');
  await instructor.waitForNotebook();

  await instructor.button('Confirm the plan').click();
  await instructor.next('Choose the test');
  await expect(page.getByRole('list', { name: 'Goals' })).toContainText('On app1 and app2, the account kim exists.');
  const offer = instructor.panel('What the test leaves open').getByRole('checkbox', { name: /job\.service is as/ });
  await expect(offer).not.toBeChecked();
});

const UNCOUNTED = [
  '# Watch the gateway',
  'Run a ping clone on node1 and node2, which waits a little before it reports. Keep web where the gateway answers.',
  '```sh node1\npcs resource create ping ocf:pacemaker:ping host_list=192.168.90.1 dampen=7s clone',
  'pcs constraint location web rule score=-INFINITY pingd lt 1 or not_defined pingd\n```',
].join('\n\n');

test('the author says which nodes there are, and demands a value that the test left open', async ({ page }) => {
  test.slow();
  const instructor = new Instructor(page);
  const goals = page.getByRole('list', { name: 'Goals' });
  const dampen = instructor.panel('What the test leaves open').getByRole('checkbox', { name: /dampen/ });

  await instructor.paste(UNCOUNTED, { confirms: false });
  await expect(page.getByText('may have missed a node')).toBeVisible({ timeout: 120_000 });
  await expect(instructor.button('Next: Set it up')).toBeDisabled();
  await expectAccessible(page);

  await page.getByLabel('Which machines are the nodes?').fill('node1, node2');
  await instructor.button('Confirm the machines').click();
  await instructor.next('Set it up', 'Build it');
  await instructor.waitForNotebook();
  await instructor.next('Choose the test');
  await expect(goals).toContainText('2 nodes');
  await expect(instructor.panel('What the test leaves open')).toContainText('The order of the steps isn’t graded');

  await dampen.check();
  await instructor.waitForNotebook();
  await instructor.button('Files').click();
  await instructor.button('exercise.md').click();
  await expect(instructor.editor).toContainText(/dampen:\s\{\}/);
});
