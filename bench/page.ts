/*
 * `node tools/run.mjs bench/page.ts [--previous CHECKOUT] [--baseline CHECKOUT] [--runs N] [--only PART,…]`: measures the built
 * page in Chromium beside the last release's, or that of `--previous`. The baseline is a built checkout of release 0.1.0.
 */
import { parseArgs } from 'node:util';
import type { Figure } from '../src/cli/bench/figure';
import { AS_QUICK, compared, lastRelease } from './last-release';
import { customerLoad } from './page/customers';
import { enterToPaint } from './page/enter-to-paint';
import { failoverFrames, hiddenChanges, storageFailoverFrameMs } from './page/failover-frames';
import { loadTime, ticketTime } from './page/load-time';
import { median } from './page/median';
import { bootToPrompt, duringEndlessCommands } from './page/responsiveness';
import { launchBrowser, serve } from './page/site';
import { runParts } from './parts';

const FIRST_RELEASE_RATIO_MAX = 0.4;
const FIRST_LAB_KILOBYTES_MAX = 2500;
const CUSTOMERS_RATIO_MAX = 1.2;
const TICKET_RATIO_MAX = 1.1;
/** For the worst of a few. */
const UNSTEADY_RATIO_MAX = 1.35;
/** The longest of a few waits varies severalfold while it is too short to notice. So none counts as shorter than this. */
const UNNOTICED_MS = 200;

type Load = Awaited<ReturnType<typeof loadTime>>;

const { values: options } = parseArgs({
  options: {
    baseline: { type: 'string' },
    previous: { type: 'string' },
    runs: { type: 'string', default: '7' },
    only: { type: 'string' },
  },
});
const runs = Number(options.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs takes a positive number, not "${options.runs}"`);

const [url, previousUrl, firstUrl] = await Promise.all([
  serve('.'),
  serve(options.previous ?? lastRelease()),
  options.baseline === undefined ? undefined : serve(options.baseline),
]);
const browser = await launchBrowser();

const onBoth = async <T>(measure: (url: string) => Promise<T>) =>
  [await measure(url), await measure(previousUrl)] as const;

const comparedWorst = (name: string, own: number, earlier: number) =>
  compared(name, own, earlier, UNSTEADY_RATIO_MAX, UNNOTICED_MS);

/** Each run changes the world, so its effects are worked out. */
async function changing(): Promise<Figure[]> {
  const [own, earlier] = await onBoth(async (at) => median(await enterToPaint(browser, at, 'useradd u$RANDOM')));
  return compared('from Enter until the prompt after useradd', own, earlier, AS_QUICK);
}

async function typing(): Promise<Figure[]> {
  const [own, earlier] = await onBoth(async (at) => median(await enterToPaint(browser, at, 'pcs status')));
  return compared('from Enter until pcs status is painted', own, earlier, AS_QUICK);
}

/** The releases take turns, and each figure is the median of all its runs. */
async function loading(): Promise<Figure[]> {
  const [loads, previousLoads, firstLoads]: [Load[], Load[], Load[]] = [[], [], []];
  const tickets: number[] = [];
  for (let run = 0; run < runs; run++) {
    loads.push(await loadTime(browser, url));
    previousLoads.push(await loadTime(browser, previousUrl));
    tickets.push(await ticketTime(browser, url));
    if (firstUrl) firstLoads.push(await loadTime(browser, firstUrl));
  }
  const of = (part: keyof Load, among = loads) => median(among.map((load) => load[part]));
  const name = 'until the page is usable';
  const toFirst = { name, unit: '× release 0.1.0', goal: FIRST_RELEASE_RATIO_MAX };
  return [
    ...(['prompt', 'text', 'goals'] as const).map((part) => ({
      name: `until the ${part}`,
      unit: 'ms',
      value: of(part),
    })),
    ...compared(name, of('all'), of('all', previousLoads), AS_QUICK),
    ...(firstUrl ? [{ ...toFirst, value: of('all') / of('all', firstLoads) }] : []),
    { name: 'download until then', unit: 'kB', value: of('kilobytes'), goal: FIRST_LAB_KILOBYTES_MAX },
    {
      name: 'download until then',
      unit: '× the last release',
      value: of('kilobytes') / of('kilobytes', previousLoads),
      limit: AS_QUICK,
    },
    {
      name: "until a drill's ticket",
      unit: "× a lab's text",
      value: median(tickets) / of('text'),
      goal: TICKET_RATIO_MAX,
    },
  ];
}

async function drawing(): Promise<Figure[]> {
  const [own, earlier] = await onBoth((at) => failoverFrames(browser, at, 'details'));
  const overview = await failoverFrames(browser, url, 'overview');
  return [
    ...compared('mean frame of a failover', overview.frameMs, earlier.frameMs, AS_QUICK),
    ...compared('mean frame of a failover, with details', own.frameMs, earlier.frameMs, AS_QUICK),
    { name: 'paused topology', unit: 'changes', value: own.pausedChanges + overview.pausedChanges, limit: 0 },
    { name: 'hidden topology', unit: 'changes', value: await hiddenChanges(browser, url), limit: 0 },
  ];
}

async function storage(): Promise<Figure[]> {
  const [own, earlier] = await onBoth((at) => storageFailoverFrameMs(browser, at));
  return compared('mean frame of a failover with a shared disk', own, earlier, AS_QUICK);
}

async function customers(): Promise<Figure[]> {
  const running = await customerLoad(browser, url, true);
  const without = await customerLoad(browser, url, false);
  const figures = (name: string, part: keyof typeof running): Figure[] => [
    { name: `${name}, with customers`, unit: 'ms', value: running[part] },
    { name: `${name}, without`, unit: 'ms', value: without[part] },
    { name, unit: '× without customers', value: running[part] / without[part], goal: CUSTOMERS_RATIO_MAX },
  ];

  return [...figures('pcs status on DRBD', 'enterMs'), ...figures('mean frame after a cut on DRBD', 'frameMs')];
}

async function responding(): Promise<Figure[]> {
  const [own, earlier] = await onBoth((at) => duringEndlessCommands(browser, at));
  return [
    ...comparedWorst('longest frame during an endless command', own.frame, earlier.frame),
    ...comparedWorst('slowest click during an endless command', own.click, earlier.click),
    ...comparedWorst("from a machine's boot to its prompt", ...(await onBoth((at) => bootToPrompt(browser, at)))),
  ];
}

try {
  // Typing comes first, so that the browser has finished starting before any load is timed.
  await runParts({ typing, changing, loading, drawing, storage, customers, responding }, options.only);
} finally {
  await browser.close();
}
