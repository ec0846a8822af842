/** How long a student with a week behind them waits, beside a student who opens an ordinary lab. */
import type { Browser, BrowserContext, Page } from '@playwright/test';
import { Student } from '../../e2e/student';
import type { Figure } from '../../src/cli/bench/figure';
import { launchBrowser, serve } from '../page/site';
import { testButton, timeFirstTile } from '../waits/verdict';
import { inNewProfile, untilPrompt } from '../waits/wait';
import { medianOf, type Times, timed } from './clocks';
import { PRESENT_STEP } from './week';

/** One for each round: a small cluster, one with shared storage, and the present step as a separate lab. */
const ORDINARY_LABS = ['fence-race', 'lvm', 'mysql'];
const REOPENING_PROMPTS = 2;
const FIRST_TILE_PROMPTS = 3;
const RESTORE_MS_MAX = 20 * 60_000;

async function restoreWeek(page: Page, url: string, file: string): Promise<void> {
  await page.goto(`${url}#lab=first-cluster`);
  await untilPrompt(page);
  const choosing = page.waitForEvent('filechooser');
  await (await new Student(page).menuItem('Open a backup')).click();
  await (await choosing).setFiles(file);
  await page.locator('.work-report').getByText('restored').first().waitFor({ timeout: RESTORE_MS_MAX });
  await page.close();
}

function toPrompt(browser: Browser, page: Page, address: string): Promise<Times> {
  return timed(browser, async () => {
    await page.goto(address, { waitUntil: 'commit' });
    return untilPrompt(page);
  });
}

/** Presses as soon as the goals are met, so that nothing has been run ahead. */
async function toFirstTile(browser: Browser, page: Page): Promise<Times> {
  await testButton(page).and(page.locator('.primary, .quiet-button')).waitFor();
  const timer = await page.evaluateHandle(timeFirstTile);

  return timed(browser, async () => {
    await testButton(page).evaluate((button: HTMLElement) => button.click());
    return timer.evaluate(({ ms }) => ms);
  });
}

/** Its first visit, which is what `prompts` measures, and then its reopening. */
function visitOrdinary(browser: Browser, address: string) {
  return inNewProfile(browser, async (page) => {
    const prompt = await toPrompt(browser, page, address);
    await new Student(page).waitUntilSaved();
    await page.close();
    return { prompt, labReopened: await toPrompt(browser, await page.context().newPage(), address) };
  });
}

async function visitWeek(browser: Browser, profile: BrowserContext, address: string) {
  const page = await profile.newPage();
  const reopened = await toPrompt(browser, page, address);
  const firstTile = await toFirstTile(browser, page);
  await page.close();
  return { reopened, firstTile };
}

const ratios = (name: string, own: Times, other: Times, unit: string, goal?: number): Figure[] => [
  { name, unit, value: own.ms / other.ms, goal },
  { name: `${name}, in processor time`, unit, value: own.processorMs / other.processorMs, goal },
];

export async function measureWaits(file: string): Promise<Figure[]> {
  const url = await serve('.');
  const browser = await launchBrowser();

  const rounds = await inNewProfile(browser, async (first) => {
    await restoreWeek(first, url, file);

    const rows = [];
    for (const lab of ORDINARY_LABS) {
      const ordinary = await visitOrdinary(browser, `${url}#lab=${lab}`);
      rows.push({ ...ordinary, ...(await visitWeek(browser, first.context(), `${url}#lab=${PRESENT_STEP}`)) });
      console.log(lab, JSON.stringify(rows.at(-1)));
    }
    return rows;
  }).finally(() => browser.close());

  const typical = (column: keyof (typeof rounds)[number]) => medianOf(rounds.map((round) => round[column]));
  return [
    ...ratios(
      'until the reopened week’s prompt',
      typical('reopened'),
      typical('prompt'),
      '× a lab’s prompt',
      REOPENING_PROMPTS,
    ),
    ...ratios('until the reopened week’s prompt', typical('reopened'), typical('labReopened'), '× a reopened lab’s'),
    ...ratios(
      'until the step’s first tile',
      typical('firstTile'),
      typical('prompt'),
      '× a lab’s prompt',
      FIRST_TILE_PROMPTS,
    ),
  ];
}
