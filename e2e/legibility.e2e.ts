import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseScript } from '../src/simulation/scripts/script';
import { illegibleTexts } from './legibility';
import { Student } from './student';

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

/** Each slip leaves the goals met, so that only the test finds it. */
const LABS = {
  apache: {
    slip: 'pcs resource update web_srv op monitor interval=30min',
    repair: 'pcs resource update web_srv op monitor interval=10s',
  },
  'fence-levels': {
    slip: 'pcs resource ban web node2',
    repair: 'pcs resource clear web',
  },
};
const TEST_MS = 240_000;

/** Checks every subject in both languages, and leaves the page in English. */
async function expectLegible({ page }: Student, state: string): Promise<void> {
  for (const language of ['en', 'ko']) {
    for (const button of (await page.locator('.stage-bar [data-subject]').all()).toReversed()) {
      await button.click();
      await expect(page.locator('.subject-picture[aria-busy=true], .topology:empty')).toHaveCount(0);

      const name = `${state}-${await button.getAttribute('data-subject')}-${language}`;
      await expect
        .configure({ soft: true })
        .poll(() => illegibleTexts(page), { message: name, timeout: 10_000 })
        .toEqual([]);
      if (process.env.SCREENSHOTS) await page.screenshot({ path: test.info().outputPath(`${name}.png`) });
    }
    await page.getByRole('button', { name: /^(Language|언어)$/ }).click();
    await page.getByRole('menuitemradio', { checked: false }).click();
  }
}

async function runTest({ page }: Student, result: 'failed' | 'passed'): Promise<void> {
  await page
    .getByRole('button', { name: /^Test (my cluster|again)/ })
    .first()
    .click();
  await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', result, { timeout: TEST_MS });
}

for (const [lab, { slip, repair }] of Object.entries(LABS))
  test(`${lab} is legible in its middle, in a fault, after a failed test and after a pass`, async ({ page }) => {
    test.setTimeout(3 * TEST_MS);
    const student = new Student(page);
    const type = async (command: string, machine = 'node1') => {
      await student.focusTerminal(machine);
      await student.type(command, machine);
    };
    await student.open('en', { lab });
    await expect(page.locator('.stage-bar [data-subject=fencing]')).toBeVisible();

    const solution = parseScript(readFileSync(`labs/${lab}/solution.sh`, 'utf8'));
    for (const [at, { machine, command }] of solution.entries()) {
      if (at === solution.length >> 1) await expectLegible(student, 'middle');
      await type(command, machine);
    }

    await page.getByRole('button', { name: 'Power of node1' }).click();
    await page.getByRole('menuitem', { name: 'Cut the power' }).click();
    await expect(page.locator('[data-shot=node1]')).toBeVisible({ timeout: 60_000 });
    await page.keyboard.press('Alt+p');
    await expectLegible(student, 'fault');
    await page.keyboard.press('Alt+p');
    await page.getByRole('button', { name: /^Undo/ }).first().click();

    await type(slip);
    await student.showWholeText();
    await runTest(student, 'failed');
    await expectLegible(student, 'failed');
    await page.getByRole('button', { name: 'Back to my cluster' }).click();

    await type(repair);
    await runTest(student, 'passed');
    await expectLegible(student, 'passed');
  });

for (const count of [2, 7, 16])
  test(`a failover among ${count} machines is legible`, async ({ page }, info) => {
    const student = new Student(page);
    const hosts = Array.from({ length: count }, (_, at) => `172.20.1.${at + 11} srv${at + 1}\n`);
    await student.chooseSettings('en');
    await page.goto('./#machines');
    await page.getByLabel('Paste a hosts file').fill(hosts.join(''));
    await expect(page.getByLabel(`Machine ${count}: Name`)).toHaveValue(`srv${count}`);
    await page.getByLabel('Machine 2, Card 1: Name').fill('ens192');
    await page.getByLabel('Prepare all machines').selectOption('cluster');
    await page.getByRole('button', { name: 'Start these machines' }).click();
    await student.waitForPrompt('srv1', TEST_MS);

    await student.focusTerminal('srv1');
    expect(await student.type('pcs resource create vip IPaddr2 ip=172.20.1.200 --wait', 'srv1')).toContain('running');
    const holder = await page.locator('.chip[data-resource=vip][data-state=started]').getAttribute('data-machine');
    await page.getByRole('button', { name: `Power of ${holder}`, exact: true }).click();
    await page.getByRole('menuitem', { name: 'Cut the power' }).click();
    await expect(page.locator('.topology-head')).toContainText('vip failed over', { timeout: 120_000 });
    await page.keyboard.press('Alt+p');

    for (const size of ['column', 'window']) {
      if (size === 'window') await page.keyboard.press('Alt+m');
      await expect
        .configure({ soft: true })
        .poll(() => illegibleTexts(page), { message: size, timeout: 5000 })
        .toEqual([]);
      await page.screenshot({ path: info.outputPath(`${count}-machines-${size}.png`) });
    }
    if (count === 2) await expect(page.locator('.plug').getByText('ens192')).toBeVisible();
  });

test('the check finds text that is small, scaled down, cut off or covered', async ({ page }) => {
  await page.setContent(`<main class="page">
    <p>fine</p>
    <p style="font-size: 11px">small</p>
    <p style="zoom: 0.5">scaled</p>
    <p style="width: 12px; overflow: hidden">long</p>
    <p style="position: relative">under<i style="position: absolute; inset: 0; background: red"></i></p>
  </main>`);
  expect(await illegibleTexts(page)).toEqual([
    '11 px: "small" in page',
    '8 px: "scaled" in page',
    'cut off: "long" in page',
    'covered: "under" in page',
  ]);
});
