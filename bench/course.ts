/*
 * `node tools/run.mjs bench/course.ts [--runs N] [--only PART,…] [--baseline CHECKOUT]`: measures the course's chapters and
 * figures in the built page, in Chromium, and compares their waits with the last release's.
 */
import { parseArgs } from 'node:util';
import type { Figure } from '../src/cli/bench/figure';
import { idleLoad, neighbourTimes } from './course/figures';
import { memoryWhileReading } from './course/memory';
import { AS_QUICK, compared, lastRelease } from './last-release';
import { chapterTime, loadTime } from './page/load-time';
import { median } from './page/median';
import { launchBrowser, serve } from './page/site';
import { runParts } from './parts';

const TEXT_RATIO_MAX = 0.5;
const NEIGHBOUR_RATIO_MAX = 0.1;
const MEMORY_RATIO_MAX = 1.5;
/** The browser reports processor time in steps of 10 ms, and an idle page's varies by a few of them. */
const IDLE_NOISE_PERCENT = 0.5;

const { values: options } = parseArgs({
  options: { runs: { type: 'string', default: '7' }, only: { type: 'string' }, baseline: { type: 'string' } },
});
const runs = Number(options.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs takes a positive number, not "${options.runs}"`);

const url = await serve('.');
const browser = await launchBrowser();

/** A lab and a chapter take turns, and the median of their runs counts. Each knob is turned once. */
async function waits(): Promise<Figure[]> {
  const prompts: number[] = [];
  const texts: number[] = [];
  for (let run = 0; run < runs; run++) {
    prompts.push((await loadTime(browser, url)).prompt);
    texts.push(await chapterTime(browser, url));
  }

  const prompt = median(prompts);
  const againstPrompt = (name: string, value: number, goal: number): Figure[] => [
    { name, unit: 'ms', value },
    { name, unit: "× a lab's prompt", value: value / prompt, goal },
  ];
  const neighbours = await neighbourTimes(browser, url);

  return [
    { name: "until a lab's prompt", unit: 'ms', value: prompt },
    ...againstPrompt("until a chapter's text", median(texts), TEXT_RATIO_MAX),
    ...neighbours.flatMap(({ chapter, ms }) =>
      againstPrompt(`a neighbouring setting in ${chapter}`, ms, NEIGHBOUR_RATIO_MAX),
    ),
  ];
}

/** This checkout and the last release take turns, and each figure is the median of its runs. */
async function release(): Promise<Figure[]> {
  const urls = { own: url, earlier: await serve(options.baseline ?? lastRelease()) };
  const times = new Map<string, { own: number[]; earlier: number[] }>();

  const note = (name: string, side: keyof typeof urls, ms: number) => {
    const both = times.get(name) ?? { own: [], earlier: [] };
    both[side].push(ms);
    times.set(name, both);
  };

  for (let run = 0; run < runs; run++) {
    for (const side of ['own', 'earlier'] as const) {
      note("until a chapter's text", side, await chapterTime(browser, urls[side]));

      for (const { chapter, ms } of await neighbourTimes(browser, urls[side]))
        note(`a neighbouring setting in ${chapter}`, side, ms);
    }
  }

  return [...times].flatMap(([name, { own, earlier }]) => compared(name, median(own), median(earlier), AS_QUICK));
}

/** The sandbox's cluster runs behind every page, so the glossary, which has no figures, is the zero. */
async function idle(): Promise<Figure[]> {
  const { chapter, glossary } = await idleLoad(browser, url);
  const name = 'figures out of sight';

  return [
    { name: 'the glossary', unit: '% of a core', value: glossary.percent },
    { name: `a chapter with ${name}`, unit: '% of a core', value: chapter.percent },
    {
      name: `${name}, at first`,
      unit: '% of a core',
      value: chapter.percentAtFirst - glossary.percentAtFirst,
      goal: IDLE_NOISE_PERCENT,
    },
    { name, unit: '% of a core', value: chapter.percent - glossary.percent, goal: IDLE_NOISE_PERCENT },
    { name, unit: 'changes', value: chapter.changes, limit: 0 },
  ];
}

async function memory(): Promise<Figure[]> {
  const { afterTwo, inTwentieth, afterTwenty } = await memoryWhileReading(browser, url);

  return [
    { name: 'page and workers after 2 chapters', unit: 'MB', value: afterTwo },
    { name: 'page and workers in the 20th chapter', unit: 'MB', value: inTwentieth },
    { name: 'page and workers after 20 chapters, back in the second', unit: 'MB', value: afterTwenty },
    { name: 'memory after 20 chapters', unit: '× after 2', value: afterTwenty / afterTwo, goal: MEMORY_RATIO_MAX },
  ];
}

try {
  // Loads come last, so that the browser has finished starting before any is timed.
  await runParts({ memory, idle, waits, release }, options.only);
} finally {
  await browser.close();
}
