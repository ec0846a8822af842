// `npm run record:agents`: runs the real resource agents in those of their bad states that have no recording yet.
import { writeFileSync } from 'node:fs';
import type { StepOutput } from '../../src/conformance/recording';
import { type Cell, digestOf, readCells, recordingOf } from './agents/cells';
import { type Agent, readAgents, type State } from './agents/states';
import { resetOf, setupOf, trialsOf } from './agents/trials';
import { runCommand } from './command-line';
import { runJob } from './job';
import type { Instruction } from './scenario/read';

type NamedStates = readonly (readonly [name: string, state: State])[];

/** A usage screen is upstream's prose. The errors that follow it are kept. */
function withoutUsage(output: string): string {
  return output.replace(/^usage:.*/ims, (rest) => {
    const errors = rest.match(/^.*(ERROR: |ocf-exit-reason:).*\n/gm) ?? [];
    return `[upstream's text is cut]\n${errors.join('')}`;
  });
}

function step(command: string, quiet = false): Instruction {
  return { kind: 'step', node: 'node1', command, quiet, limit: 240 };
}

function instructionsFor(agent: Agent, states: NamedStates): Instruction[] {
  const steps = states.flatMap(([, state]) =>
    trialsOf(agent, state).flatMap(({ arrange, cells }) => [
      step(arrange),
      ...cells.map(({ command }) => step(command)),
      step(resetOf(agent, state), true),
    ]),
  );
  const boot: Instruction = { kind: 'directive', name: agent.kernel ? 'kernels' : 'up', args: ['node1'] };
  return [boot, step(setupOf(agent), true), ...steps];
}

async function record(agent: Agent, states: NamedStates): Promise<Cell[]> {
  const scenario = { name: 'table', instructions: instructionsFor(agent, states) };
  const files = await runJob({ kind: 'scenario', scenario }, agent.kernel ? 'kernels' : 'labs');
  const lines = String(files.get('table.jsonl')).trim().split('\n');
  const steps = lines.map((line): StepOutput => JSON.parse(line)).filter(({ cmd }) => cmd !== undefined);
  const next = () => steps.shift() as StepOutput;

  return states.flatMap(([name, state]) =>
    trialsOf(agent, state).flatMap(({ cells }) => {
      const before = next().stdout;
      return cells.map(({ action }) => {
        const { rc, stdout, stderr } = next();
        const output = withoutUsage(stderr);
        return { state: name, action, rc, output, before, left: stdout, digest: digestOf(agent, state) };
      });
    }),
  );
}

await runCommand('npm run record:agents -- PROVIDER:AGENT…', async (names, tools) => {
  if (tools !== 'course') throw new Error("The table is recorded only with the course's tools.");

  for (const name of names) {
    const agent = readAgents().find((each) => each.name === name);
    if (!agent) throw new Error(`${name}: the table has no such agent`);

    const kept = readCells(agent);
    const states = Object.entries(agent.states).filter(([state]) => !kept.some((cell) => cell.state === state));
    const cells = states.length > 0 ? [...kept, ...(await record(agent, states))] : kept;
    writeFileSync(recordingOf(agent), cells.map((cell) => `${JSON.stringify(cell)}\n`).join(''));
    console.log(`Wrote ${recordingOf(agent)}`);
  }
});
