import { gunzipSync } from 'node:zlib';
import { test as base, expect, type Page } from '@playwright/test';
import { checkResults, downloaded, handIn, rowOf } from './class';
import { Home } from './home';
import { Instructor } from './instructor';
import { FAULTS, Site } from './site';
import { Student } from './student';

/** Not a secure context, so there is no service worker: a classroom server on plain http. */
const HOST = 'classroom.test';

const test = base.extend<{ site: Site }>({
  launchOptions: [
    ({ launchOptions }, use) =>
      use({
        ...launchOptions,
        args: [...(launchOptions.args ?? []), `--host-resolver-rules=MAP ${HOST} 127.0.0.1`, '--no-proxy-server'],
      }),
    { scope: 'worker' },
  ],
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
  site: async ({}, use) => {
    const site = new Site();
    await site.start();
    await use(site);
    await site.stop();
  },
  baseURL: ({ site }, use) => use(site.url('', HOST)),
});

test.use({ permissions: [], locale: 'en-US' });

const SETUP =
  'pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90';

const banner = (page: Page) => page.locator('.download-banner');

async function openFirstLab(page: Page, language: 'en' | 'ko'): Promise<Student> {
  const student = new Student(page);
  await student.open(language, { lab: 'first-cluster' });
  await expect(page.locator('[data-goal][data-verdict="unmet"]')).toHaveCount(4);
  await student.focusTerminal('node1');
  return student;
}

/** Finishes the lab after its first step, and returns the result file. */
async function finishAndHandIn(student: Student): Promise<string> {
  await student.type('pcs property set stonith-enabled=false', 'node1');
  await student.type('pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200 --wait=30', 'node1');
  await student.focusTerminal('host');
  await student.type('virsh destroy node1; sleep 30', 'host');
  await expect.poll(() => student.verdict('survived')).toBe('met');
  await student.type('virsh start node1; sleep 90', 'host');
  await student.waitForGoals();
  return (await handIn(student.page, 'Kim')).file;
}

test('the server goes down during the first pcs status, and the result still counts', async ({ page, site }) => {
  const student = await openFirstLab(page, 'ko');
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await site.stop();
  await page.keyboard.type('pcs status\n');
  await expect(banner(page)).toContainText('네트워크가 끊겼');
  await site.start();
  await expect.poll(() => student.screen('node1'), { timeout: 60_000 }).toMatch(/Error: .*#$/s);
  await expect(banner(page)).toHaveCount(0);
  await student.type(SETUP, 'node1');
  const file = await finishAndHandIn(student);

  // The grader's downloads fail too: its worker, the start world and chunks.
  const faults = site.failFirstRequests(/\/(worker-|world-|checker-|drivers-|pcs|load-)/);
  await checkResults(page, site.url('#lab=first-cluster', HOST), { 'kim.json': file });
  await expect(rowOf(page, 'kim.json')).toHaveAttribute('data-standing', 'passed');
  expect(faults.size).toBe(Object.keys(FAULTS).length);
});

test('a deployment under an open tab offers a reload, which loses nothing', async ({ page, site }) => {
  const student = await openFirstLab(page, 'en');
  await student.type(SETUP, 'node1');

  // A download that the set-up has caused would meet the deployment first, and pause the terminal.
  await expect.poll(() => student.verdict('together')).toBe('met');
  await site.untilQuiet();
  site.deploy();

  // The second line is entered before the first can have been saved.
  await page.keyboard.type('echo kept > note\npython3 -V\n');
  await expect(banner(page)).toContainText('was updated');
  await Promise.all([page.waitForEvent('load'), banner(page).getByRole('button').click()]);
  await expect.poll(() => student.verdict('together')).toBe('met');
  await student.focusTerminal('node1');
  expect(await student.type('cat note; python3 -V', 'node1')).toMatch(/kept\nPython 3/);
  await checkResults(page, site.url('#lab=first-cluster', HOST), { 'kim.json': await finishAndHandIn(student) });
  await expect(rowOf(page, 'kim.json')).toHaveAttribute('data-standing', 'passed');
});

for (const fault of ['not found', 'login page'] as const) {
  test(`a panel waits for its styles (${fault}), and the clock waits with it`, async ({ page, site }) => {
    const student = await openFirstLab(page, 'en');
    site.fault = (path) => (path.endsWith('.css') ? fault : null);
    await page.evaluate(() => location.assign('#support'));
    await expect(banner(page)).toContainText('The network is down');
    const clock = async () => (await student.type('echo "<$SECONDS>"', 'node1')).match(/<(\d+)>/)?.[1] ?? 'none';
    await student.focusTerminal('node1');
    const before = await clock();
    await page.waitForTimeout(1_500);
    expect(await clock()).toBe(before);
    await expect(page.locator('.support')).toHaveCount(0);
    site.fault = () => null;
    await expect(page.locator('.support')).toBeVisible();
    await expect(banner(page)).toHaveCount(0);
    await expect.poll(clock).not.toBe(before);
  });
}

test('a page whose own script fails to load says so, and starts when it can', async ({ page, site }) => {
  site.fault = (path) => (path.includes('/page0-') ? 'unavailable' : null);
  await page.goto('./');
  await expect(page.getByRole('alert')).toContainText('The network is down');
  site.fault = () => null;
  await expect(new Home(page).cut).toBeVisible();
});

test('the studio starts although the first requests for its worker and editor fail', async ({ page, site }) => {
  site.failFirstRequests(/\/(studio-worker|dispatch|engine|Editor|checker)-/);
  const instructor = new Instructor(page);
  await instructor.startDraft();
  await instructor.type('node1', 'hostname');
  await expect(banner(page)).toHaveCount(0);
});

test('#lab= opens a lab in an open tab, once its start world can be downloaded', async ({ page, site }) => {
  await openFirstLab(page, 'en');
  site.fault = (path) => (path.endsWith('.json') ? 'cut off' : null);
  await page.evaluate(() => location.assign('#lab=fence-race'));
  await expect(banner(page)).toContainText('The network is down');
  site.fault = () => null;
  await expect(page.locator('[data-goal="together"]')).toHaveCount(0);
  await expect(page.locator('.card[data-state=member]')).toHaveCount(2);
  await page.locator('.lab-title').click();
  await page.getByRole('menuitemradio', { name: 'Your first cluster' }).click();
  await expect(page).not.toHaveURL(/#lab=/);
});

test('damaged world files are refused with their cause, and change nothing', async ({ page }) => {
  const student = await openFirstLab(page, 'en');
  const menuItem = async (name: RegExp) => {
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    return page.getByRole('menuitem', { name });
  };
  const text = gunzipSync(await downloaded(await menuItem(/Download a backup/))).toString();
  await student.focusTerminal('node1');
  await student.type('mark=unchanged', 'node1');
  const changed = (fields: object) => JSON.stringify({ ...JSON.parse(text), ...fields });
  for (const [content, cause] of [
    [text.slice(0, -9), 'incomplete'],
    [text.replace('"corosync":null', '"corosync":{}'), 'corosync.phase is missing'],
    [changed({ now: 1e15 }), 'impossible time'],
    [changed({ lab: { id: 'nowhere', reached: {} } }), 'lab that is not available'],
  ] as const) {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), (await menuItem(/Open a backup/)).click()]);
    await chooser.setFiles({ name: 'world.json', mimeType: 'application/json', buffer: Buffer.from(content) });
    await expect(page.getByRole('dialog')).toContainText(cause);
    await page.keyboard.press('Escape');
  }
  await student.focusTerminal('node1');
  expect(await student.type('echo $mark', 'node1')).toContain('unchanged');
});
