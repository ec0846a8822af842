/** The engineer's tutorial and guides. The tutorial's commands are read from the page itself, so that each output belongs to the command above it. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { Student } from '../../../e2e/student';
import { playBlock, SAMPLE_REPORT } from '../blocks';
import { parsePage } from '../pages';
import { button } from './steps';
import { writeOutput, writePicture } from './write';

const TUTORIAL = 'docs/engineers/tutorial.md';

export async function playEngineer(page: Page): Promise<void> {
  await page.goto('./#incident');
  await page.locator('.site-main input[type="file"]').first().setInputFiles(SAMPLE_REPORT);
  await page.locator('.incident-summary').waitFor();
  await writePicture('incident', page);

  const student = new Student(page);
  await button(page, 'Rehearse this cluster').click();
  await page.locator('.rehearsal').waitFor();
  await student.focusTerminal('node1');
  await student.type('pcs resource update ledger op stop timeout=90s', 'node1');
  await page.locator('.rehearsal [data-kind="added"]').first().scrollIntoViewIfNeeded();
  await writePicture('rehearsal', page);
  await page.goto('about:blank');

  const folder = mkdtempSync(join(tmpdir(), 'quorate-tutorial-'));
  try {
    let output = '';
    for (const fence of parsePage(TUTORIAL, readFileSync(TUTORIAL, 'utf8')).fences) {
      if (fence.settings.output) writeOutput(TUTORIAL, fence.settings.output, output);
      else output = playBlock(fence, folder);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export async function playStress(page: Page): Promise<void> {
  await new Student(page).open('en', { lab: 'fence-race' });
  await button(page, 'Faults').click();
  await button(page, 'Stress test').click();
  await button(page, 'Run the stress test').click();

  const panel = page.locator('.stress-panel[data-phase="done"]');
  await panel.getByRole('button', { name: /, Split: node1 \| node2, failed$/ }).click();
  await writePicture('stress', page);
}
