import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { answerFormOf, isCorrectAnswer } from '../../../src/course/answers';
import { loadChapter } from '../../../src/course/chapters';
import { attempt, prepareQuestion } from '../../../src/course/command-question';
import { ENTRIES } from '../../../src/course/contents';
import { runExplainer } from '../../../src/course/run';
import type { ComparedOutputs, Outputs } from '../../../src/course/schema';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { TerminalSession } from '../../../src/shell/terminal';
import { outputOf, perform } from '../../../src/simulation/scripts/perform';
import { isCommand, stepsOf } from '../../../src/simulation/scripts/steps';
import { Simulation } from '../../../src/simulation/simulation';
import { withToolSet } from '../../../src/simulation/tool-set';

const chapters = await Promise.all(ENTRIES.map(async (entry) => ({ entry, ...(await loadChapter(entry.id)) })));

const PROMPT = /~\]?# $/;
const PATIENCE_MS = 900_000;

/** As a click and Enter do. The prompt doesn't come back if any part of the line fails, asks something or opens a pager. */
async function paste({ processes, runtime }: Simulation, machine: string, command: string): Promise<void> {
  let shown = '';
  const output = (text: string) => {
    shown += stripVTControlCharacters(text);
  };
  const terminal = new TerminalSession(processes, { machine, columns: 72, rows: 30, output });
  const isBack = () => PROMPT.test(shown) && terminal.state === 'prompt';
  for (const keys of ['', 'set -e\r', `\x1b[200~${command}\x1b[201~\r`]) {
    shown = '';
    terminal.input(keys);
    await runtime.run(runtime.world.now + PATIENCE_MS, isBack);
    expect(isBack(), `${machine}# ${shown}`).toBe(true);
  }
  terminal.close();
}

/** Runs the one command of a script. It may fail, since errors are worth showing too. */
async function record(simulation: Simulation, script: string): Promise<string> {
  const [step, ...others] = stepsOf(script);
  if (!step || !isCommand(step) || others.length > 0) throw new Error(`not one command: ${script}`);
  const results = await perform(simulation, step);
  return stripVTControlCharacters(results.map(outputOf).join('\n')).replace(/ +$/gm, '');
}

/** The current tools get a copy of the machines, so both outputs come from the same state. */
async function compare(simulation: Simulation, script: string): Promise<ComparedOutputs> {
  const upgraded = Simulation.ofFork(await withToolSet(simulation.closed(), 'current'));
  return [
    { tools: 'course', output: await record(simulation, script) },
    { tools: 'current', output: await record(upgraded, script) },
  ];
}

/** `npm run check:changed` names the chapters that were edited. */
const edited = process.env.QUORATE_CHAPTERS?.split(',');
const chosen = chapters.filter(({ entry }) => edited?.includes(entry.id) ?? true);

describe.each(chosen)('$entry.id', { timeout: 240_000 }, ({ entry, after, text, explainers, questions }) => {
  test('its commands work, one after the other, and print what readers are shown', async () => {
    const simulation = Simulation.ofFork(await startWorld(`after-${after}`, 7));
    const outputs: Outputs = { text: [], questions: {} };
    for (const block of text) {
      if ('show' in block) outputs.text.push(await record(simulation, block.show));
      if ('compare' in block)
        outputs.compared = [...(outputs.compared ?? []), await compare(simulation, block.compare)];
      for (const step of 'type' in block ? stepsOf(block.type) : []) {
        if (!isCommand(step)) throw new Error(`a reader can only type, not ${JSON.stringify(step)}`);
        for (const machine of step.machines) await paste(simulation, machine, step.command);
      }
    }
    for (const question of questions.filter((each) => 'show' in each))
      outputs.questions[question.id] = await record(await prepareQuestion(question, after), question.show);
    const file = `# Recorded from the simulator; see docs/contributors/chapters.md.\n${stringify(outputs, { lineWidth: 0 })}`;
    await expect(file).toMatchFileSnapshot(`../../../content/course/outputs/${entry.id}.yaml`);
  });

  test.each(questions.filter((each) => 'task' in each))(
    '$id tells a right command from a wrong one',
    async (question) => {
      const { world } = await prepareQuestion(question, after);
      const judge = (command: string) => attempt(Simulation.ofFork(world), question, command);
      expect(await judge(question.solution)).toMatchObject({ isCorrect: true });
      expect(await judge(question.wrong)).toMatchObject({ isCorrect: false });
    },
  );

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

test.each([
  ['crm_resource --cleanup', true, ''],
  ['pcs resource refresh web', true, ''],
  ['pcs resource cleanp web', false, 'Usage: pcs resource'],
  ['psc status', false, 'command not found'],
  ["echo 'unclosed", false, 'unexpected EOF'],
  ['ping node2', false, '64 bytes'],
  ['poweroff', false, ''],
])(
  'the answer "%s" is judged by its effect, and its output is kept',
  { timeout: 240_000 },
  async (command, isCorrect, output) => {
    const { after, questions } = await loadChapter('move');
    const [question] = questions.filter((each) => 'task' in each);
    if (!question) throw new Error('the chapter has no command question');
    const result = await attempt(await prepareQuestion(question, after), question, command);
    expect(result).toEqual({ isCorrect, output: expect.stringContaining(output) });
  },
);
