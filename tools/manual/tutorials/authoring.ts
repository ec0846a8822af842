/** The examples of the guides on making material: a lab in the studio, and a cluster in one's own page. */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { Instructor } from '../../../e2e/instructor';
import { followTutorial } from '../../../e2e/scenario-tutorial';
import type { Language } from '../../../e2e/student';
import { parsePage } from '../pages';
import { button, expect } from './steps';
import { localised, writePicture } from './write';

/** The guide's own example, so that the picture belongs to it. */
function firstBlockOf(guide: string): string {
  const [block] = parsePage(guide, readFileSync(guide, 'utf8')).fences;
  if (!block) throw new Error(`${guide} has no example`);
  return block.text;
}

export async function playScenario(page: Page, language: Language): Promise<void> {
  await followTutorial(page, language, () => writePicture(localised('scenario', language), page));
}

export async function playStudio(page: Page): Promise<void> {
  const instructor = new Instructor(page);
  await instructor.paste(firstBlockOf('docs/instructors/studio.md'));
  await instructor.next('Set it up', 'Build it');

  await instructor.waitForNotebook();
  await writePicture('notebook', page);
}

export async function playEmbedding(page: Page): Promise<void> {
  const example = firstBlockOf('docs/instructors/embedding.md').replace('http://localhost:4173/', './');
  await page.setViewportSize({ width: 1000, height: 640 });
  await page.route('**/notes.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: `<!doctype html>${example}` }),
  );
  await page.goto('./notes.html');

  await button(page, 'Run').click();
  await expect(page.frameLocator('iframe').locator('.card[data-machine="node2"]')).toContainText('web');
  await writePicture('embedded', page);
}
