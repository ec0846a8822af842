import { readdirSync, readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { answerFormOf, isCorrectAnswer } from '../../src/lab/course/answers';
import { ENTRIES, loadChapter, TOPICS } from '../../src/lab/course/contents';
import { runExplainer } from '../../src/lab/course/run';
import { stepsOf } from '../../src/lab/course/steps';
import { startWorld } from '../../src/lab/worlds/worlds';
import { TerminalSession } from '../../src/shell/terminal';
import { Simulation } from '../../src/simulation/simulation';

const chapters = await Promise.all(ENTRIES.map(async (entry) => ({ entry, ...(await loadChapter(entry.id)) })));
const all = (field: 'slides' | 'explainers' | 'labs') => ENTRIES.flatMap((entry) => entry[field]);

const PROMPT = '~]# ';
const PATIENCE_MS = 900_000;

/** As a click and Enter do. The prompt doesn't come back if any part of the line fails, asks something or opens a pager. */
async function paste({ processes, runtime }: Simulation, machine: string, command: string): Promise<void> {
  let shown = '';
  const output = (text: string) => {
    shown += stripVTControlCharacters(text);
  };
  const terminal = new TerminalSession(processes, { machine, columns: 72, rows: 30, output });
  const isBack = () => shown.endsWith(PROMPT) && terminal.state === 'prompt';
  for (const keys of ['', 'set -e\r', `\x1b[200~${command}\x1b[201~\r`]) {
    shown = '';
    terminal.input(keys);
    await runtime.run(runtime.world.now + PATIENCE_MS, isBack);
    expect(isBack(), `${machine}# ${shown}`).toBe(true);
  }
  terminal.close();
}

test('the contents name every chapter and explainer once, the 15 exercises, and the 48 chapters of the slides', () => {
  expect(ENTRIES.map(({ id }) => `${id}.yaml`).sort()).toEqual(readdirSync('content/course/chapters').sort());
  for (const { entry, explainers } of chapters) expect(entry.explainers).toEqual(explainers.map(({ id }) => id));
  expect(new Set(all('explainers')).size).toBe(all('explainers').length);
  expect(new Set(ENTRIES.map(({ topic }) => topic))).toEqual(new Set(Object.keys(TOPICS)));
  const exercises = all('labs').flatMap(
    (id) => readFileSync(`labs/${id}/lab.yaml`, 'utf8').match(/^exercise: ex\d+/m) ?? [],
  );
  expect(new Set(exercises).size).toBe(15);
  expect(new Set(all('slides')).size).toBe(48);
});

describe.each(chapters)('$entry.id', { timeout: 240_000 }, ({ after, text, explainers }) => {
  test('its commands work, one after the other', async () => {
    const steps = text.flatMap((block) => ('type' in block ? stepsOf(block.type) : []));
    const simulation = Simulation.ofFork(await startWorld(`after-${after}`, 7));
    expect(steps).not.toEqual([]);
    for (const step of steps) {
      if (step.kind !== 'type') throw new Error(`a reader can only type, not ${step.kind}`);
      for (const machine of step.machines) await paste(simulation, machine, step.command);
    }
  });

  test.each(explainers)('the knob of $id does what the text says', async (explainer) => {
    const { gauge, settings } = explainer;
    const { pick, choices } = answerFormOf(explainer);
    const readings: string[] = [];
    for (const { value, gives, shows } of settings) {
      const { reading, moments } = await runExplainer(explainer, value);
      expect(isCorrectAnswer(gauge, gives, reading), `"${value}" gives "${reading}", not "${gives}"`).toBe(true);
      if (pick === 'some') expect(['', ...choices]).toEqual(expect.arrayContaining(reading.split(' ')));
      if (shows) expect(moments.map(({ output }) => output).join()).toContain(shows);
      readings.push(reading);
    }
    const [first = '', ...onKnob] = readings.slice(0, -1);
    expect(onKnob.some((reading) => !isCorrectAnswer(gauge, first, reading))).toBe(true);
  });
});
