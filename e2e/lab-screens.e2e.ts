// Opens each lab once, and checks its layout, the fit of its picture and its legibility on the way.

import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parse } from 'yaml';
import { parseScript } from '../src/simulation/scripts/script';
import { labIds } from '../tools/lab-ids';
import { LabColumn } from './lab-column';
import { LabScreen, TEST_MS } from './lab-screen';

test.use({ viewport: { width: 1366, height: 768 } });

interface Lab {
  readonly id: string;
  readonly exercise?: string;
  readonly subject?: string;
  readonly machines?: readonly string[];
}

/** It leaves the goals met, so that only the test finds it. */
interface Slip {
  readonly command: string;
  readonly repair: string;
}

const SLIPS = new Map<string, Slip>([
  [
    'apache',
    {
      command: 'pcs resource update web_srv op monitor interval=30min',
      repair: 'pcs resource update web_srv op monitor interval=10s',
    },
  ],
  ['fence-levels', { command: 'pcs resource ban web node2', repair: 'pcs resource clear web' }],
]);
const FAILING_RESOURCE = 'pcs resource create broken ocf:heartbeat:IPaddr2 ip=10.9.9.9; sleep 10';
const LABS = labIds().map((id): Lab => parse(readFileSync(`labs/${id}/lab.yaml`, 'utf8')));
const LABS_PER_PAGE = 14;

const isExercise = ({ exercise }: Lab) => exercise?.startsWith('ex');
const isPlayed = (lab: Lab) => isExercise(lab) || SLIPS.has(lab.id);
const firstMachineOf = ({ machines }: Lab) => machines?.[0] ?? 'node1';

async function expectStartToFit(screen: LabScreen, { id }: Lab): Promise<void> {
  await screen.goTo(id);
  await screen.student.showTime();
  await screen.inBothLanguages(() => screen.expectLayout(id));
}

async function solve(screen: LabScreen, { id }: Lab): Promise<void> {
  const solution = parseScript(readFileSync(`labs/${id}/solution.sh`, 'utf8'));

  for (const [at, { machine, command }] of solution.entries()) {
    if (SLIPS.has(id) && at === Math.floor(solution.length / 2)) await screen.expectSubjectsLegible('middle');
    await screen.run(machine, command);
  }
}

/** The picture is fullest when something fails in a solved exercise. */
async function expectFailureToFit(screen: LabScreen, lab: Lab): Promise<void> {
  const output = await screen.run(firstMachineOf(lab), `${FAILING_RESOURCE}; pcs resource; curl 192.168.122.1:81`);
  await expect(screen.part('refusal')).toBeInViewport({ ratio: 1 });

  for (const question of [/Where/, /어디서/]) {
    await expect(screen.part('refusal')).toHaveAccessibleName(question);
    if (output.includes('* broken')) await expect(screen.resource('broken')).toBeInViewport();
    await screen.expectStageFit('failure');
    await screen.withDetails(() => screen.expectStageFit('failure-details'));
    await screen.switchLanguage();
  }
}

async function expectLegibleToTheEnd(screen: LabScreen, slip: Slip): Promise<void> {
  const { page } = screen;
  const undo = page.getByRole('button', { name: /^Undo/ }).first();

  await screen.showCluster();
  await screen.cutPower('node1');
  await expect(screen.fencing()).toBeVisible({ timeout: 60_000 });
  await page.keyboard.press('Alt+p');
  await screen.expectSubjectsLegible('fault');
  await page.keyboard.press('Alt+p');
  await undo.click();

  await screen.run('node1', slip.command);
  await screen.student.showWholeText();
  await screen.runTest('failed');
  await new LabColumn(page).watchFailure();
  await screen.expectSubjectsLegible('failed');
  await page.getByRole('button', { name: 'Back to my cluster' }).click();

  await screen.run('node1', slip.repair);
  await screen.runTest('passed');
  await screen.expectSubjectsLegible('passed');
}

for (const lab of LABS.filter(isPlayed))
  test(`${lab.id} fits the screen from its start to its end`, async ({ page }) => {
    const screen = new LabScreen(page);
    const slip = SLIPS.get(lab.id);
    if (slip) test.setTimeout(3 * TEST_MS);

    await screen.student.open('ko', { lab: lab.id, machine: firstMachineOf(lab) });
    if (isExercise(lab))
      await expect(screen.subject(lab.subject === 'storage' ? 'cluster' : (lab.subject ?? 'cluster'))).toBeVisible();
    await expectStartToFit(screen, lab);
    await screen.hideTime();

    await solve(screen, lab);
    if (isExercise(lab)) await expectFailureToFit(screen, lab);
    if (!slip) return;

    if (isExercise(lab)) await screen.run('node1', 'pcs resource delete broken');
    await expectLegibleToTheEnd(screen, slip);
  });

const UNPLAYED = LABS.filter((lab) => !isPlayed(lab));

for (let from = 0; from < UNPLAYED.length; from += LABS_PER_PAGE) {
  const labs = UNPLAYED.slice(from, from + LABS_PER_PAGE) as [Lab, ...Lab[]];
  const [first] = labs;

  test(`the labs from ${first.id} to ${labs.at(-1)?.id} fit the screen at their start`, async ({ page }) => {
    const screen = new LabScreen(page);
    await screen.student.open('en', { lab: first.id, machine: firstMachineOf(first) });

    for (const lab of labs) await expectStartToFit(screen, lab);
  });
}
