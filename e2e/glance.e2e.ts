// How much a screen asks a person to read. Meet a budget by showing less at once, never by compressing a lesson.
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { wordsInSight } from './glance';
import { LabColumn } from './lab-column';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, locale: 'en-US' });

const SMALL_WORDS_MAX = 20;
const HOME_WORDS_MAX = 100;
const LAB_WORDS_MAX = 190;
/** Notes and warnings that arrive after a command count too. */
const SETTLE_MS = 8000;
const EXPERIMENT_MS = 25_000;
const SLOW = { timeout: 120_000 };

async function expectGlance(page: Page, screen: string, budget: number): Promise<void> {
  const { all, small } = await wordsInSight(page);
  if (process.env.SCREENSHOTS) await page.screenshot({ path: test.info().outputPath(`${screen}.png`) });
  test.info().annotations.push({ type: screen, description: `${all.length} words, ${small.length} small` });

  expect(all.length).toBeGreaterThan(0);
  expect.soft(all.length, `${screen}: ${all.join(' ')}`).toBeLessThanOrEqual(budget);
  expect.soft(small.length, `${screen}, under 14 px: ${small.join(' ')}`).toBeLessThanOrEqual(SMALL_WORDS_MAX);
}

async function typeScript(student: Student, script: string): Promise<void> {
  for (const { machine, command } of parseScript(script)) {
    await student.focusTerminal(machine);
    await student.type(command, machine, SLOW.timeout);
  }
}

const WORKSPACES = [
  { screen: 'first-lab', address: './#lab=first-cluster', budget: 130, lines: ['node1# true'] },
  {
    screen: 'first-failover',
    address: './#lab=first-cluster',
    budget: 150,
    lines: [
      'node1# pcs cluster setup hello node{1,2,3}.example.com --enable --start --wait=90',
      'node1# pcs property set stonith-enabled=false; pcs resource create address IPaddr2 ip=192.168.90.200 --wait',
      'host# virsh destroy node1; sleep 30',
    ],
  },
  { screen: 'drbd-lab', address: './#lab=drbd-split-brain', budget: 170, lines: ['node1# drbdadm status'] },
  { screen: 'gfs2-lab', address: './#lab=gfs2-2025', budget: 190, lines: ['node1# true'] },
  { screen: 'sandbox-fenced', address: './#cluster=san', budget: 160, lines: ['host# virsh destroy node1; sleep 60'] },
];

test.describe('the main screens', () => {
  test.use({ reducedMotion: 'no-preference' });

  test('home, before and after the cut', async ({ page }) => {
    const cut = page.getByRole('button', { name: /^Cut the link/ }).first();
    await page.goto('./');
    await cut.waitFor();
    await page.waitForTimeout(SETTLE_MS);
    await expectGlance(page, 'home', HOME_WORDS_MAX);

    await cut.click();
    await page.waitForTimeout(EXPERIMENT_MS + SETTLE_MS);
    await expectGlance(page, 'home-cut', HOME_WORDS_MAX);
  });

  for (const { screen, address, budget, lines } of WORKSPACES)
    test(screen, async ({ page }) => {
      const student = new Student(page);
      await student.open('en', { address });
      await typeScript(student, lines.join('\n'));
      await page.waitForTimeout(SETTLE_MS);
      await expectGlance(page, screen, budget);

      // An overview is short, so the step behind it is counted too.
      await new LabColumn(page).showStep();
      await expectGlance(page, `${screen}-step`, budget);
    });

  test('the faults on offer', async ({ page }) => {
    await new Student(page).open('en', { address: './#cluster=trio' });
    await page.getByRole('button', { name: /^Faults( \d+)?$/ }).click();
    await page.getByRole('button', { name: 'Kernel panic' }).hover();

    await expect(page.locator('.fault-preview')).toHaveText('The machine stays on but stops responding.');
    await expectGlance(page, 'faults', LAB_WORDS_MAX);
  });
});

const LABS = [
  'fence-race',
  'tie-breaker',
  'last-man',
  'lost-uplink',
  'priority-fencing',
  'fence-levels',
  'self-fencing',
  'second-link',
  'score',
  'pg-lost-orders',
];

const POWER_CUT = 'host# virsh destroy node1';
/** For labs whose student has no terminal on the hypervisor. */
const FAULTS: Partial<Record<string, string>> = { 'fence-levels': 'node2# pcs stonith fence node1' };

for (const lab of LABS)
  test(`${lab}, through a fault, a failed test and a pass`, async ({ page }) => {
    const student = new Student(page);
    const column = new LabColumn(page);
    const undo = () => page.getByRole('button', { name: /^Undo/ }).first().click();
    const expectScreen = async (screen: string) => {
      await expect(column.root.locator('.lab-footer:visible')).toBeInViewport({ ratio: 1 });
      await expectGlance(page, screen, LAB_WORDS_MAX);
    };

    await student.open('en', { lab });
    await column.openStep(1);
    await typeScript(student, `${FAULTS[lab] ?? POWER_CUT}; sleep 30`);
    await expectScreen('fault');
    await undo();

    await typeScript(student, readFileSync(`labs/${lab}/solution.sh`, 'utf8'));
    await column.showWholeText();
    await typeScript(student, 'node1# pcs property set maintenance-mode=true; sleep 5');
    await column.runTest('failed');
    await column.findCause();
    await expectScreen('failed');

    await typeScript(student, 'node1# pcs property set maintenance-mode=; sleep 30');
    await column.runTest('passed');
    await page.waitForTimeout(SETTLE_MS);
    await expectScreen('passed');
  });
