/** The examples of the students' guides, which the instructors' guides show too. */

import type { Page } from '@playwright/test';
import { LabColumn } from '../../../e2e/lab-column';
import { type Language, Student } from '../../../e2e/student';
import { en } from '../../../src/pages/messages/en';
import { ko } from '../../../src/pages/messages/ko';
import { catalogueMessages } from '../../../src/pages/student/catalogue/messages';
import { figureMessages } from '../../../src/pages/student/figure/messages';
import { labMessages } from '../../../src/pages/student/lab/messages';
import { timelineMessages } from '../../../src/pages/student/timeline/messages';
import { button, expect } from './steps';
import { localised, writePicture } from './write';

const MESSAGES = { en, ko };

const QUORATE_AFTER: Record<string, string[]> = {
  '3:1': ['node1', 'node2', 'node3'],
  '1:3': ['node2', 'node3', 'node4'],
};

export async function playFigure(page: Page, language: Language): Promise<void> {
  const words = figureMessages[language];
  const experiment = page.locator('[data-question-id="votes"]');
  await new Student(page).chooseSettings(language);
  await page.goto('./#course=quorum');

  await experiment.scrollIntoViewIfNeeded();
  await experiment.locator('[data-figure][aria-busy="false"] .drawing').waitFor();
  // The right answer depends on the cut that is asked about.
  const cut = await experiment.getByRole('slider').first().getAttribute('aria-valuetext');
  for (const node of QUORATE_AFTER[cut ?? ''] ?? []) await button(experiment, node).click();
  await button(experiment, words.check).click();

  const time = experiment.getByRole('slider', { name: words.time, exact: true });
  await time.press('End');
  await time.blur();
  await experiment.locator('[data-result]').getByText(words.right).waitFor();
  await writePicture(localised('figure', language), experiment.locator('[data-figure]'));
}

export async function playHint(page: Page, language: Language): Promise<void> {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open(language, { lab: 'lvm' });
  await column.openStep(1);

  for (const [machine, value] of Object.entries({ node1: 'uname', node3: 'uname', node2: 'unmae' })) {
    await student.focusTerminal(machine);
    await student.type(`sed -i 's/^.*system_id_source = .*/system_id_source = "${value}"/' /etc/lvm/lvm.conf`, machine);
  }

  const goal = column.goal('identity');
  await button(goal, MESSAGES[language].lab.hint).click();
  await button(column.pane, labMessages[language].nextHint).click();
  await column.pane.locator('[data-student-line] mark').waitFor();
  await writePicture(localised('hint', language), column.pane);
}

export async function playTask(page: Page, language: Language): Promise<void> {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open(language, { address: './#task=3-operation-timing-1', machine: 'prod1' });

  await student.focusTerminal('prod1');
  await student.type('pcs resource update booking-web op monitor interval=5s timeout=30s', 'prod1');
  await column.button(/^(Finish and grade|끝내고 채점하기)$/).click();
  await page.getByRole('button', { name: /^(Grade now|지금 채점)$/ }).click();
  await expect(column.result).toContainText('10 / 10');
  await writePicture(localised('task', language), page);
}

export async function playDrill(page: Page, language: Language): Promise<void> {
  const student = new Student(page);
  await student.chooseSettings(language);
  // A set draws its drill by the student's name.
  await page.goto('./#drill=set-1-34-constraints-beginner&student=김민준');
  await page.locator('.terminal-panel[data-machine^="ulsan"]').first().waitFor();

  await student.focusTerminal('ulsan1');
  expect(await student.type('pcs status', 'ulsan1')).toMatch(/licence.*Stopped \(disabled\)/);
  await writePicture(localised('drill', language), page);

  expect(await student.type('pcs constraint', 'ulsan1')).toMatch(/licence'? then start/);
  await student.type('pcs resource enable licence', 'ulsan1');
  await student.waitForGoals();
  await new LabColumn(page).runTest('passed');
}

export async function playTimeline(page: Page, language: Language): Promise<void> {
  const { power } = MESSAGES[language];
  const student = new Student(page);
  await student.open(language, { address: './#cluster=trio' });

  await button(page, power.label('node1')).click();
  await page.getByRole('menuitem', { name: power.off }).click();
  await student.focusTerminal('node2');
  await student.type('sleep 20; pcs resource status', 'node2');
  await student.showTime();
  await page.locator('.timeline-panel [data-bar=fence-agent]').first().waitFor();
  await writePicture(localised('timeline', language), page);

  await student.focusTerminal('node2');
  await student.type('pcs stonith update kvm pcmk_delay_base=7s', 'node2');
  await button(page, timelineMessages[language].retry).click();
  await page.locator('[data-run="after"]').waitFor();
}

export async function playBackup(page: Page, language: Language): Promise<void> {
  const { toProgress, backup } = catalogueMessages[language];
  await new Student(page).chooseSettings(language);
  await page.goto('./#catalogue');

  await button(page, toProgress).click();
  const heading = page.getByRole('heading', { name: backup, exact: true });
  await heading.blur();
  await writePicture(localised('backup', language), page.locator('section', { has: heading }));
}
