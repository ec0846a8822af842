/*
 * `node tools/run.mjs bench/waits.ts verdict|prompts|start|shop|scenario --baseline CHECKOUT [--only ID,… | --short]`: measures a wait that
 * people meet, beside a built checkout of the last release. `npm run bench -- NAME` builds both and calls this.
 */
import { parseArgs } from 'node:util';
import { launchBrowser } from './page/site';
import { report } from './report';
import { comparePrompts } from './waits/prompts';
import { measureScenario } from './waits/scenario';
import { measureShop } from './waits/shop';
import { compareStarts } from './waits/start';
import { compareVerdicts } from './waits/verdict';

const WAITS = new Map([
  ['verdict', compareVerdicts],
  ['prompts', comparePrompts],
  ['start', compareStarts],
  ['scenario', measureScenario],
  ['shop', measureShop],
]);

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: 'string' }, only: { type: 'string' }, short: { type: 'boolean', default: false } },
});
const { baseline, only, short: isShort } = values;
const compare = WAITS.get(positionals[0] ?? '');
if (!compare || baseline === undefined) throw new Error(`Give one of ${[...WAITS.keys()].join(', ')}, and --baseline.`);

const browser = await launchBrowser();
try {
  const figures = await compare({
    browser,
    baseline,
    isShort,
    only: only?.split(','),
  });
  report(figures);
} finally {
  await browser.close();
}
