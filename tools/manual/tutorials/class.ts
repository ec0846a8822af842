/** The student's tutorial, and then the instructor's, which grades what the student handed in. */

import { expect, type Page } from '@playwright/test';
import { checkResults, downloaded, handIn } from '../../../e2e/class';
import { LabColumn } from '../../../e2e/lab-column';
import { type Language, Student } from '../../../e2e/student';
import { localised, writeOutput, writePicture } from './write';

const LAB_LINK = './#lab=first-cluster&class';
export const SETUP =
  'pcs cluster setup hello node1.example.com node2.example.com node3.example.com --enable --start --wait=90';
export const ADDRESS = 'pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.200';

const WORDS = {
  en: {
    power: 'Power of node1',
    off: 'Cut the power',
    on: 'Power on',
    finisher: 'Mina Kim',
    beginner: 'Jun Lee',
  },
  ko: {
    power: 'node1 전원',
    off: '전원 끊기',
    on: '전원 켜기',
    finisher: '김민아',
    beginner: '이준',
  },
};

export async function playClass(page: Page, language: Language): Promise<void> {
  const complete = await solveLab(page, language);
  const incomplete = await beginLab(page, language);

  // The buttons for packages come into view.
  await page.setViewportSize({ width: 1366, height: 820 });
  await checkResults(page, new URL(LAB_LINK, page.url()).href, { 'mina.json': complete, 'jun.json': incomplete });
  await writePicture(localised('class', language), page);
  const csv = await downloaded(page.getByRole('button', { name: 'CSV' }));
  writeOutput(`docs/instructors/${localised('tutorial', language)}.md`, 'csv', csv.toString());
}

/** Returns the result that the student hands in. */
async function solveLab(page: Page, language: Language): Promise<string> {
  const { power, off, on, finisher } = WORDS[language];
  const student = new Student(page);
  const column = new LabColumn(page);
  const reach = (goal: string) =>
    page.locator(`[data-goal="${goal}"][data-verdict="met"]`).waitFor({ state: 'attached' });
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click();
  const switchPower = async (item: string) => {
    await press(power);
    await page.getByRole('menuitem', { name: item }).click();
  };
  const showResources = async (machine: string, block: string) => {
    await student.focusTerminal(machine);
    await student.type('pcs resource status', machine);
    const commandAndAnswer = (await student.screen(machine)).split('\n').slice(-3, -1);
    writeOutput(`docs/students/${localised('tutorial', language)}.md`, block, commandAndAnswer.join('\n'));
  };

  await student.open(language, { address: `${LAB_LINK}&student=${finisher}` });
  await student.focusTerminal('node1');
  await student.type(SETUP, 'node1');
  await reach('together');
  await column.nextButton.click();
  await student.focusTerminal('node1');
  await student.type('pcs property set stonith-enabled=false', 'node1');
  await student.type(ADDRESS, 'node1');
  await reach('address');
  await showResources('node1', 'before');
  await writePicture(localised('workspace', language), page);

  await column.nextButton.click();
  await column.skipQuestion();
  await switchPower(off);
  await reach('survived');
  await showResources('node2', 'after');
  await writePicture(localised('failover', language), page.locator('.topology-panel'));

  await column.openStep(5);
  await switchPower(on);
  await reach('back');
  await column.runTest('passed');
  const { file } = await handIn(page, finisher);
  await writePicture(localised('hand-in', language), page.locator('.hand-in'));
  return file;
}

/** Returns the result of a student who forgot to disable fencing, so that the address never starts. */
async function beginLab(page: Page, language: Language): Promise<string> {
  const { beginner } = WORDS[language];
  const student = new Student(page);
  await page.goto('about:blank');
  await student.open(language, { address: `${LAB_LINK}&student=${beginner}` });

  await student.focusTerminal('node1');
  await student.type(SETUP, 'node1');
  await student.type(ADDRESS, 'node1');
  expect(await student.type('pcs resource status', 'node1')).toContain('Stopped');
  return (await handIn(page, beginner)).file;
}
