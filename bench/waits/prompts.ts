/** From a first visit to the prompt, for every practice cluster, checkpoint and chapter, against the median lab. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { parse } from 'yaml';
import type { Figure } from '../../src/cli/bench/figure';
import { CHAPTERS } from '../../src/lab/worlds/chapters';
import { CLUSTER_IDS } from '../../src/lab/worlds/practice-clusters';
import { labIds } from '../../tools/lab-ids';
import { AS_QUICK, compared } from '../last-release';
import { median } from '../page/median';
import { serve } from '../page/site';
import { type Comparison, inNewProfile, untilPrompt } from './wait';

const CHAPTERS_FOLDER = 'content/course/chapters';
/** How many of the slowest visits are repeated at most. */
const CONFIRMED_MAX = 4;
const SHORT_LAB_STRIDE = 8;
const SLOWEST_RATIO_MAX = 1.3;

/** Only a chapter with commands has machines to set up. */
function chaptersWithMachines(): string[] {
  const hasCommands = (file: string) =>
    parse(readFileSync(join(CHAPTERS_FOLDER, file), 'utf8')).text.some((block: object) =>
      ['type', 'show', 'compare'].some((key) => key in block),
    );
  return readdirSync(CHAPTERS_FOLDER).flatMap((file) => (hasCommands(file) ? file.replace('.yaml', '') : []));
}

const allVisits = () => ({
  labs: labIds(),
  clusters: [...CLUSTER_IDS, ...Object.keys(CHAPTERS)],
  chapters: chaptersWithMachines(),
});

/** An even sample of the labs for their median, and of the others those with large worlds or many services. */
export const shortVisits = () => ({
  labs: labIds().filter((_, at) => at % SHORT_LAB_STRIDE === 0),
  clusters: ['sites', 'nfs'],
  chapters: ['apache', 'drbd-cluster', 'final', 'guests', 'replication'],
});

/** Polled from within, since Playwright's locators look only twice a second once they have waited a while. */
async function openChapterTerminal(page: Page): Promise<void> {
  const pressCommand = () => {
    const button = document.querySelector<HTMLElement>('.command button');
    button?.click();
    return button !== null;
  };
  await page.waitForFunction(pressCommand, null, { polling: 20 });
}

export async function comparePrompts({ browser, baseline, isShort, only }: Comparison): Promise<Figure[]> {
  const [url, earlierUrl] = await Promise.all([serve('.'), serve(baseline)]);
  const visit = (address: string) =>
    inNewProfile(browser, async (page) => {
      await page.goto(address, { waitUntil: 'commit' });
      if (address.includes('#course=')) await openChapterTerminal(page);
      return Math.round(await untilPrompt(page));
    });
  /** The ms of this checkout and, if it is to be compared, of the last release. */
  const measure = async (hash: string, isCompared: boolean) => {
    const row = { ms: await visit(url + hash), before: isCompared ? await visit(earlierUrl + hash) : undefined };
    console.log(hash, JSON.stringify(row));
    return { hash, ...row };
  };
  const measureAll = async (kind: string, ids: readonly string[], isCompared: (id: string) => boolean) => {
    const rows = [];
    for (const id of ids.filter((each) => only?.includes(each) ?? true))
      rows.push(await measure(`#${kind}=${id}`, isCompared(id)));
    return rows;
  };
  // The browser starts up during its first visits.
  for (const each of [url, earlierUrl]) await visit(`${each}#lab=first-cluster`);

  const visits = isShort ? shortVisits() : allVisits();
  const labs = await measureAll('lab', visits.labs, (id) => existsSync(join(baseline, 'labs', id)));
  // The last release simulates a checkpoint for up to a minute, and no limit depends on that.
  const clusters = await measureAll('cluster', visits.clusters, (id) => !(id in CHAPTERS));
  const chapters = await measureAll('course', visits.chapters, () => false);

  const medianLab = median(labs.map(({ ms }) => ms));
  /** The slowest of many single visits is mostly the unluckiest, so the slowest one is replaced by its median of three. */
  const slowest = async (rows: typeof labs) => {
    const confirmed = new Set<(typeof rows)[number]>();
    for (;;) {
      const worst = rows.reduce((a, b) => (b.ms > a.ms ? b : a));
      if (confirmed.has(worst) || confirmed.size === CONFIRMED_MAX) return worst.ms / medianLab;
      worst.ms = median([worst.ms, (await measure(worst.hash, false)).ms, (await measure(worst.hash, false)).ms]);
      confirmed.add(worst);
    }
  };
  const shared = labs.flatMap(({ ms, before }) => (before === undefined ? [] : { ms, before }));
  const [own, earlier] = [median(shared.map(({ ms }) => ms)), median(shared.map(({ before }) => before))];
  const figures = compared("until the median lab's prompt", own, earlier, AS_QUICK);

  for (const [kind, rows] of Object.entries({ cluster: clusters, chapter: chapters })) {
    if (rows.length === 0) continue;

    const name = `until the slowest ${kind}'s prompt`;
    figures.push({ name, unit: '× the median lab', value: await slowest(rows), goal: SLOWEST_RATIO_MAX });
  }

  return figures;
}
