/** From a first visit to the prompt, for every practice cluster, checkpoint and chapter, against the median lab. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { parse } from 'yaml';
import { CHAPTERS } from '../../src/lab/worlds/chapters';
import { CLUSTER_IDS } from '../../src/pages/student/practice/clusters';
import { median } from '../page/median';
import { serve } from '../page/site';
import { type Comparison, inNewProfile, type Limited, untilPrompt } from './wait';

const CHAPTERS_FOLDER = 'content/course/chapters';

/** Only a chapter with commands has machines to set up. */
function chaptersWithMachines(): string[] {
  const hasCommands = (file: string) =>
    parse(readFileSync(join(CHAPTERS_FOLDER, file), 'utf8')).text.some((block: object) =>
      ['type', 'show', 'compare'].some((key) => key in block),
    );
  return readdirSync(CHAPTERS_FOLDER).flatMap((file) => (hasCommands(file) ? file.replace('.yaml', '') : []));
}

async function setUpChapter(page: Page): Promise<void> {
  // Clicked from within, since Playwright's own click first waits for the layout to be still.
  await page.locator('.course-machines button[aria-disabled="false"]').dispatchEvent('click');
  await page.waitForFunction(
    () => document.querySelector('.course-machines')?.textContent.includes('are ready'),
    null,
    {
      polling: 20,
    },
  );
}

export async function comparePrompts({ browser, baseline, isChosen }: Comparison): Promise<Limited> {
  const [url, earlierUrl] = [await serve('.'), await serve(baseline)];
  const visit = (address: string) =>
    inNewProfile(browser, async (page) => {
      await page.goto(address, { waitUntil: 'commit' });
      if (address.includes('#course=')) await setUpChapter(page);
      return Math.round(await untilPrompt(page));
    });
  /** The ms of this checkout, and of the last release if it has that too. */
  const compare = async (hash: string, isInBoth = true) => {
    const row = { ms: await visit(url + hash), before: isInBoth ? await visit(earlierUrl + hash) : undefined };
    console.log(hash, JSON.stringify(row));
    return row;
  };
  // The browser and the servers start up during their first visit.
  for (const each of [url, earlierUrl]) await visit(`${each}#lab=first-cluster`);

  const labs = [];
  for (const id of readdirSync('labs').filter(isChosen))
    labs.push(await compare(`#lab=${id}`, existsSync(join(baseline, 'labs', id))));
  const others = [];
  for (const id of [...CLUSTER_IDS, ...Object.keys(CHAPTERS)].filter(isChosen))
    others.push(await compare(`#cluster=${id}`));
  for (const id of chaptersWithMachines().filter(isChosen)) others.push(await compare(`#course=${id}`, false));

  const shared = labs.flatMap(({ ms, before }) => (before === undefined ? [] : { ms, before }));
  const [own, earlier] = [median(shared.map(({ ms }) => ms)), median(shared.map(({ before }) => before))];
  const slowest = Math.max(...others.map(({ ms }) => ms));
  return {
    slowestToMedianLab: { value: slowest / median(labs.map(({ ms }) => ms)), limit: 1.3 },
    medianLabRatio: { value: own / earlier, limit: 1 },
  };
}
