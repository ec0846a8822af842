import { readFileSync } from 'node:fs';
import { expect, type Frame, type Page, type Route, test } from '@playwright/test';
import { parse } from 'yaml';
import { packLink } from '../src/lab/format/pack';
import { studentSeed, valuesOf } from '../src/lab/format/variables';
import { TestLms } from '../test/integration/lms/test-lms';
import { downloaded } from './class';
import { drop } from './drop';
import { LabColumn } from './lab-column';
import { Student } from './student';

declare const window: Window & { shown: Set<string> };

test.use({ locale: 'en-US', viewport: { width: 1366, height: 768 } });

const CPU_SLOWDOWN = 3;
const SLOW = { timeout: 90_000 };

async function slowDown(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
}

/** Returns as soon as the page's HTML is there, long before its code runs. */
async function arrive(page: Page, fragment: string): Promise<void> {
  await page.goto(`./${fragment}`, { waitUntil: 'commit' });
  await page.locator('#root').waitFor({ state: 'attached' });
}

/** Types without waiting for anything. The command must run once, at the only prompt of the session that lasts. */
async function expectKeysKept(page: Page, machine: string, frame: Frame = page.mainFrame()): Promise<string> {
  await page.keyboard.type('echo $((6*7)) 3>file\n');
  const screen = () => frame.evaluate((name) => window.quorate?.screen(name) ?? '', machine);
  const session = async () => (await screen()).split('A new session has started.\n').at(-1);
  await expect.poll(session, SLOW).toMatch(/^\[root@\S+ ~\]# echo \S+ 3>file\n42\n\[root@\S+ ~\]#$/);
  await expect(frame.locator(`.terminal-panel[data-machine="${machine}"] .xterm-helper-textarea`)).toBeFocused();
  return screen();
}

/** Records every text that the elements ever have. */
const recordShown = (page: Page, selector: string) =>
  page.addInitScript((wanted) => {
    window.shown = new Set();
    new MutationObserver(() => {
      for (const element of document.querySelectorAll(wanted)) window.shown.add(element.textContent ?? '');
    }).observe(document, { subtree: true, childList: true, characterData: true });
  }, selector);

const shown = (page: Page) => page.evaluate(() => [...window.shown]);

test('keys typed at once after a link, an undo and a reload reach the first prompt', { tag: '@everyday' }, async ({
  page,
}) => {
  await slowDown(page);
  await arrive(page, '#lab=first-cluster');
  await expectKeysKept(page, 'node1');

  await page.keyboard.press('Control+Shift+Z');
  await expectKeysKept(page, 'node1');
  await expect.poll(async () => (await new Student(page).screen('node1')).match(/^42$/gm)?.length).toBe(2);

  await expect(page.locator('.status-line')).toContainText('Saved');
  await page.reload({ waitUntil: 'commit' });
  await page.locator('#root').waitFor({ state: 'attached' });
  await expectKeysKept(page, 'node1');
  await expect.poll(async () => (await new Student(page).screen('node1')).match(/^42$/gm)?.length).toBe(3);
});

test('a lab that begins on another machine gets the keys there', async ({ page }) => {
  await slowDown(page);
  await arrive(page, '#lab=lvm');
  await expectKeysKept(page, 'node3');
});

/** Opens a lab that begins on node3. Returns when node1 has its prompt, with the request for the lab unanswered. */
async function arriveBeforeLab(page: Page): Promise<Route> {
  // A preview would name the machine. A lab with a student's own values has an empty one.
  await page.context().route(/preview-lvm-2025-/, (route) => route.fulfill({ json: {} }));
  const request = new Promise<Route>((resolve) => void page.context().route(/\/lvm-2025-[^/]*\.js$/, resolve));
  await arrive(page, '#lab=lvm-2025');
  await new Student(page).waitForPrompt('node1');
  await page.locator('.xterm-rows').first().waitFor({ state: 'attached' });
  return request;
}

test('keys wait for a lab that arrives after its machines, through a click and Ctrl+C', async ({ page }) => {
  const request = await arriveBeforeLab(page);
  await page.keyboard.type('reboot');
  await page.keyboard.press('Control+c');
  await page.keyboard.type('echo $((6*');
  await page.locator('.status-line').click({ position: { x: 2, y: 2 } });
  await page.keyboard.type('7))\n');
  await request.continue();

  const student = new Student(page);
  await expect.poll(() => student.screen('node3'), SLOW).toMatch(/# reboot\^C\n.*# echo \S+\n42\n/);
  expect(await student.screen('node1')).not.toContain('echo');
});

test('keys for a lab that fails to load run nowhere', async ({ page }) => {
  const request = await arriveBeforeLab(page);
  await page.keyboard.type('echo early\n');
  await request.fulfill({ contentType: 'text/javascript', body: 'export default {};' });
  await page.getByRole('dialog').waitFor();
  await page.keyboard.press('Escape');

  const student = new Student(page);
  await page.locator('.terminal-panel[data-machine="node1"]').click();
  await page.keyboard.type('echo $((6*7))\n');
  await expect.poll(() => student.screen('node1')).toContain('\n42\n');
  expect(await student.screen('node1')).not.toContain('early');
});

test('keys for a lab that is still loading do not follow me to another', async ({ page }) => {
  await arriveBeforeLab(page);
  await page.keyboard.type('echo early\n');
  await page.goto('./#lab=first-cluster');
  await page.locator('[data-goal="together"]').waitFor({ state: 'attached' });

  await page.locator('.terminal-panel[data-machine="node1"]').click();
  await expectKeysKept(page, 'node1');
});

test("a returning student's link to a new lab opens on its first machine", async ({ page }) => {
  await arrive(page, '#lab=first-cluster');
  await expectKeysKept(page, 'node1');
  await expect(page.locator('.status-line')).toContainText('Saved');

  await page.goto('about:blank');
  await arrive(page, '#lab=lvm-2025');
  await expectKeysKept(page, 'node3');
});

test("a student's link to the mock exam shows only their own values", async ({ page }) => {
  const { variables } = parse(readFileSync('labs/mock-exam/lab.yaml', 'utf8'));
  const clusterOf = (student: string) => valuesOf(variables, studentSeed(student)).get('name');
  const first = '20260011';
  const second = ['a', 'b', 'c', 'd', 'e', 'f'].find((name) => clusterOf(name) !== clusterOf(first)) as string;
  await recordShown(page, '.lab-panel .prose code');
  const clusters = async () => (await shown(page)).filter((text) => variables.name.oneOf.includes(text));
  await slowDown(page);
  for (const student of [first, second]) {
    await page.goto('about:blank');
    await arrive(page, `#lab=mock-exam&student=${student}`);
    // Nothing of the student before is on the screen either.
    expect(await expectKeysKept(page, 'node1')).not.toContain('A new session');
    await expect.poll(clusters).toEqual([clusterOf(student)]);
    await expect(page.locator('.status-line')).toContainText('Saved');
  }
});

test('a practice cluster shows no other world first', async ({ page }) => {
  await recordShown(page, '.xterm-rows, .lab-title');
  await slowDown(page);
  await arrive(page, '#cluster=pair');
  await expectKeysKept(page, 'node1');
  expect((await shown(page)).join('\n')).not.toMatch(/localhost|first cluster/i);
});

test("an imported world gets the keys, and never shows the previous world's verdicts as its own", async ({ page }) => {
  await recordShown(page, '.goals-count');
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await student.type('pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait=90', 'node1');
  const exported = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Download a backup' }).click();
  const file = test.info().outputPath('world.json.gz');
  await (await exported).saveAs(file);
  await page.goto('./#lab=fence-race');
  await expect(page.locator('[data-goal="head-start"]')).toHaveAttribute('data-verdict', 'unmet');

  await slowDown(page);
  await page.evaluate(() => window.shown.clear());
  await drop(page, file, { x: 100, y: 300 });
  await page.locator('.work-loading').waitFor({ state: 'attached' });
  expect(await expectKeysKept(page, 'node1')).toContain('Lab state restored');
  await expect.poll(async () => (await shown(page)).join('\n')).toMatch(/^1 of 4/m);
  expect((await shown(page)).join('\n')).not.toMatch(/^0 of 4/m);
});

test('keys typed behind `lab start` run in the new lab', async ({ page }) => {
  await new Student(page).open('en', { lab: 'first-cluster' });
  await slowDown(page);
  await page.locator('[data-machine="node1"] .xterm-helper-textarea').pressSequentially('lab list >/dev/null\n');
  await expect.poll(() => new Student(page).screen('node1')).toMatch(/null\n.*#$/);
  await page.keyboard.type('lab start fence-race\n');
  await page.locator('.work-loading').waitFor({ state: 'attached' });
  expect(await expectKeysKept(page, 'node1')).toContain('root@node1');
});

test("a drill's link gives the keys to the drill's first machine", async ({ page }) => {
  await slowDown(page);
  await arrive(page, '#drill=805596-ogb9hnv2fvb4');
  await page.keyboard.type('echo $((6*7))\n');
  const terminal = page.locator('.terminal-panel:visible');
  await expect(terminal.locator('.xterm-rows')).toContainText(/^[^#]*# echo \$\(\(6\*7\)\)\s*42[^#]*#\s*$/, SLOW);
  await expect(terminal).not.toContainText('localhost');
});

test('the page in an LMS keeps the keys for the lab of the package', async ({ page }) => {
  const check = { probe: { machine: 'node1', run: 'test -f one' }, otherwise: 'missing' };
  const goals = [{ id: 'one', text: 'one', checks: [check] }];
  const link = packLink({
    'lab.yaml': JSON.stringify({
      id: 'files',
      title: 'Files',
      world: 'ready',
      unaided: true,
      machines: ['node1'],
      goals,
    }),
    'en.md': 'Files',
    'solution.sh': 'node1# touch one\n',
  });
  await page.goto(`./class.html#${link}`);
  const lms = new TestLms(await downloaded(page.getByRole('button', { name: 'cmi5 package' })));
  await lms.listen();
  try {
    await slowDown(page);
    await page.goto(lms.launch(), { waitUntil: 'commit' });
    await page.frameLocator('iframe').locator('#root').waitFor({ state: 'attached' });
    await page.locator('iframe').focus();
    expect(await expectKeysKept(page, 'node1', page.frames()[1])).toContain('root@node1');
  } finally {
    lms.close();
  }
});

test('links in an open tab lead to the first machine with every key, and a step is not cut short', async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await page.goto('./#catalogue');
  await student.chooseLab('second-link');
  await expectKeysKept(page, 'node1');
  await expect(page.locator('.goals-count')).toContainText('0 of 2');

  const steps = page.locator('.step');
  await new LabColumn(page).openStep(1);
  await page.getByRole('button', { name: 'Hint: which commands?' }).click();
  await page.getByRole('button', { name: 'Last hint' }).click();
  for (const machine of ['node1', 'node2']) {
    await steps.nth(0).getByRole('button', { name: 'Type it for me' }).click();
    await page.keyboard.press('Enter');
    await expect.poll(() => student.screen(machine)).toContain('successfully added');
  }
  await new LabColumn(page).nextButton.click();
  await steps.nth(1).getByRole('button', { name: 'Type it for me' }).first().click();
  await page.keyboard.press('Enter');
  await expect(steps.nth(1)).toHaveAttribute('data-done', 'true');
  await expect(page.getByText('In the topology, cut the line')).toBeInViewport({ ratio: 1 });
  await new LabColumn(page).nextButton.click();
  await expect(steps.nth(2).getByRole('heading')).toBeInViewport();

  for (const fragment of ['#lab=fence-race', '#cluster=pair']) {
    await student.focusTerminal('node2');
    await page.evaluate((hash) => window.location.assign(hash), fragment);
    await page.keyboard.type('echo $((6*8))\n');
    await expect.poll(() => student.screen('node1'), SLOW).toMatch(/# echo \S+\n48\n\S+ ~\]#$/);
    await expect(page.locator('[data-machine="node1"] .xterm-helper-textarea')).toBeFocused();
  }
});

test("a replayed run's checksum goes with its world", async ({ page }) => {
  const student = new Student(page);
  await student.open('en', { lab: 'first-cluster' });
  await student.showTime();
  const status = page.locator('output.timeline-status');
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(status).toContainText('Checksum');
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(status).toContainText('Replayed exactly');
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(status).toBeEmpty();
});
