/** The pictures that show the whole course, storage and the shop. */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { LabColumn } from '../../../e2e/lab-column';
import { Shop, STAGES } from '../../../e2e/shop';
import { type Language, Student } from '../../../e2e/student';
import { SHOP_LAB } from '../../../src/course/shop';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import { localised, writePicture } from './write';

export async function playWholeCourse(page: Page, language: Language): Promise<void> {
  const student = new Student(page);
  const column = new LabColumn(page);
  await student.open(language, { lab: 'whole-course', machine: 'host' });

  await column.button(/^(Steps of the course|과정의 단계)/).click();
  await page.getByRole('menuitem', { name: /GFS2/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^(Catch up|따라잡기)$/ })
    .click();
  await column.root.getByRole('heading', { name: /^GFS2.*MySQL$/ }).waitFor();

  await student.focusTerminal('node1');
  await student.type('pcs resource status', 'node1');
  await writePicture(localised('whole-course', language), page);
}

export async function playStorage(page: Page, language: Language): Promise<void> {
  const student = new Student(page);
  await student.open(language, { lab: 'multipath' });

  for (const { machine, command } of expandRanges(parseScript(readFileSync('labs/multipath/solution.sh', 'utf8')))) {
    await student.focusTerminal(machine);
    await student.type(command, machine);
  }

  await page.getByRole('button', { name: /node4.*\(eth1 / }).click();
  await student.focusTerminal('node1');
  await student.type('sleep 25', 'node1');
  await student.type('multipath -ll', 'node1');
  await page.locator('[data-look="failed"]').first().waitFor();
  await writePicture(localised('storage', language), page);
}

export async function playShop(page: Page, language: Language): Promise<void> {
  const shop = new Shop(page);
  await shop.student.open(language, { lab: SHOP_LAB });

  await shop.build(STAGES.flat());
  await shop.enter({ machine: 'node1', command: 'pcs resource status' });
  await shop.test();
  await writePicture(localised('shop', language), page);
}
