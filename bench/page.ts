/*
 * `node tools/run.mjs bench/page.ts [--baseline CHECKOUT] [--previous CHECKOUT] [--runs N]`: measures the built page in
 * Chromium and prints JSON. The baseline is a built checkout of release 0.1.0, and `--previous` one of the last release.
 * They take turns, and each figure is the median of all its runs.
 */
import { parseArgs } from 'node:util';
import { enterToPaint } from './page/enter-to-paint';
import { failoverFrames, hiddenChanges } from './page/failover-frames';
import { loadTime, ticketTime } from './page/load-time';
import { median } from './page/median';
import { bootToPrompt, duringEndlessCommands } from './page/responsiveness';
import { launchBrowser, serve } from './page/site';

const LOAD_RATIO_MAX = 0.4;
const ENTER_TO_PAINT_MS_MAX = 25;
const FRAME_MS_MAX = 20;

type Load = Awaited<ReturnType<typeof loadTime>>;

const { values: options } = parseArgs({
  options: { baseline: { type: 'string' }, previous: { type: 'string' }, runs: { type: 'string', default: '9' } },
});
const runs = Number(options.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs takes a positive number, not "${options.runs}"`);

function summary(loads: readonly Load[]) {
  const of = (part: keyof Load) => Math.round(median(loads.map((load) => load[part])));
  const ms = { prompt: of('prompt'), text: of('text'), goals: of('goals'), topBar: of('topBar'), all: of('all') };
  return { ms, kilobytes: of('kilobytes'), runs: loads.map(({ all }) => Math.round(all)) };
}

const browser = await launchBrowser();
try {
  const url = await serve('.');
  const baselineUrl = options.baseline === undefined ? null : await serve(options.baseline);
  const previousUrl = options.previous === undefined ? null : await serve(options.previous);
  // First, so that the browser has finished starting before any load is timed.
  const enter = median(await enterToPaint(browser, url, 'pcs status'));
  const [loads, baselineLoads, previousLoads]: [Load[], Load[], Load[]] = [[], [], []];
  const tickets: number[] = [];
  for (let run = 0; run < runs; run++) {
    loads.push(await loadTime(browser, url));
    tickets.push(await ticketTime(browser, url));
    if (previousUrl) previousLoads.push(await loadTime(browser, previousUrl));
    if (baselineUrl) baselineLoads.push(await loadTime(browser, baselineUrl));
  }
  const load = summary(loads);
  const baseline = baselineUrl ? summary(baselineLoads) : null;
  const previous = previousUrl ? summary(previousLoads) : null;
  const ratio = baseline && load.ms.all / baseline.ms.all;
  const endless = await duringEndlessCommands(browser, url);
  const { intervals, pausedChanges } = await failoverFrames(browser, url);
  const slowFrames = intervals.filter((ms) => ms >= FRAME_MS_MAX).length / intervals.length;
  const limited = {
    loadRatio: { value: ratio && Number(ratio.toFixed(3)), limit: LOAD_RATIO_MAX },
    loadRatioToPrevious: { value: previous && Number((load.ms.all / previous.ms.all).toFixed(3)), limit: 1 },
    firstLabKilobytes: { value: load.kilobytes, limit: 1750 },
    drillTicketMs: { value: Math.round(median(tickets)), limit: load.ms.text },
    enterToPaintMs: { value: Number(enter.toFixed(1)), limit: ENTER_TO_PAINT_MS_MAX },
    failoverSlowFramesPercent: { value: Number((100 * slowFrames).toFixed(1)), limit: 5 },
    pausedTopologyChanges: { value: pausedChanges, limit: 0 },
    hiddenTopologyChanges: { value: await hiddenChanges(browser, url), limit: 0 },
    endlessFrameGapMs: { value: Math.round(endless.frame), limit: 1000 },
    endlessClickMs: { value: Math.round(endless.click), limit: 2000 },
    bootToPromptMs: { value: Math.round(await bootToPrompt(browser, url)), limit: 1000 },
  };
  console.log(JSON.stringify({ load, baseline, previous, ...limited }, null, 2));
  if (ratio === null) console.error('The load time was not checked against its limit: that needs --baseline.');
  if (!previous) console.error('The load time was not compared with the last release: that needs --previous.');
  process.exitCode = Object.values(limited).some(({ value, limit }) => (value ?? 0) > limit) ? 1 : 0;
} finally {
  await browser.close();
}
