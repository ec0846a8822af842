/** The engineer's tutorial. Its commands are read from the page itself, so that each output belongs to the command above it. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { playBlock, SAMPLE_REPORT } from '../blocks';
import { parsePage } from '../pages';
import { writeOutput, writePicture } from './write';

const TUTORIAL = 'docs/engineers/tutorial.md';

export async function playEngineer(page: Page): Promise<void> {
  await page.goto('./#incident');
  await page.locator('.site-main input[type="file"]').first().setInputFiles(SAMPLE_REPORT);
  await page.locator('.incident-summary').waitFor();
  await writePicture('incident', page);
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
