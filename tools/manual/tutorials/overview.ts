/** The pictures that show storage and the shop. */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { Shop, STAGES } from '../../../e2e/shop';
import { type Language, Student } from '../../../e2e/student';
import { SHOP_LAB } from '../../../src/course/shop';
import { expandRanges, parseScript } from '../../../src/simulation/scripts/script';
import { localised, writePicture } from './write';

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
