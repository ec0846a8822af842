/** From "Choose the test" to a scenario's first proposed trial, against the median lab's prompt. */
import { ScenarioAuthor } from '../../e2e/scenario-author';
import type { Figure } from '../../src/cli/bench/figure';
import { CROSSED_FENCE } from '../../test/integration/lab/scenario-cases';
import { median } from '../page/median';
import { serve } from '../page/site';
import { shortVisits } from './prompts';
import { type Comparison, inNewProfile, untilPrompt } from './wait';

const FIRST_TRIAL_RATIO_MAX = 5;
const RUNS = 3;

const commandsOf = (script: string) => script.match(/(?<=^node1# ).*/gm) ?? [];

export async function measureScenario({ browser, only }: Comparison): Promise<Figure[]> {
  const url = await serve('.');

  const prompt = (id: string) =>
    inNewProfile(browser, async (page) => {
      await page.goto(`${url}#lab=${id}`, { waitUntil: 'commit' });
      return untilPrompt(page);
    });

  const scenario = () =>
    inNewProfile(browser, async (page) => {
      const author = new ScenarioAuthor(page);
      await page.goto(`${url}studio.html`);
      await author.button(author.words.begin).click();
      await author.button(/^Two nodes/).click();
      await author.type(...commandsOf(CROSSED_FENCE.damage));
      await author.next('repair');
      await author.type(...commandsOf(CROSSED_FENCE.repair));

      const began = performance.now();
      await author.next('test');
      // biome-ignore lint/performance/useDomNodeTextContent: only text that is shown counts
      await page.waitForFunction(() => document.body.innerText.includes('node1 survives'), null, { polling: 20 });
      const first = performance.now() - began;

      await author.waitForComparison();
      return { first, all: performance.now() - began };
    });

  // The browser starts up during its first visit.
  await prompt('first-cluster');

  const prompts: number[] = [];
  for (const id of only ?? shortVisits().labs) prompts.push(await prompt(id));

  const runs = [];
  for (let run = 0; run < RUNS; run++) runs.push(await scenario());

  const first = median(runs.map((run) => run.first));
  const name = 'until the first proposed trial';

  return [
    { name: "until the median lab's prompt", unit: 'ms', value: median(prompts) },
    { name, unit: 'ms', value: first },
    { name: 'until the last row', unit: 'ms', value: median(runs.map(({ all }) => all)) },
    { name, unit: '× the median lab', value: first / median(prompts), goal: FIRST_TRIAL_RATIO_MAX },
  ];
}
