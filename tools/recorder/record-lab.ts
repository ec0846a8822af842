// `npm run record:lab`: makes a lab's scenario, plays it on the real tools, and compares the simulator with that.
import { join } from 'node:path';
import { labCatalogue } from '../../src/cli/labs';
import { runCommand } from './command-line';
import { keep } from './files';
import { runJob } from './job';
import { type Play, readPlays, recordedCheckpoints, recordingPath, scenarioPath } from './labs/plays';
import { labScenario } from './labs/scenario';
import { compareLab, simulatedCheckpoints } from './labs/simulate';
import { readScenario } from './scenario/read';

const USAGE = 'npm run record:lab -- [scenario|simulate|compare] LAB…';
const LOGS = 'test-results/real-labs';

const catalogue = labCatalogue();
const find = (id: string) => catalogue.lab(id);

async function record(id: string, play: Play): Promise<void> {
  const { text } = await labScenario(id, play, find);
  const journals = play.nodes.map((node) => `!save ${id}.${node}.log ${node} journalctl --no-pager -o short-precise`);
  const scenario = readScenario(scenarioPath(id), text + journals.join('\n'));

  for (const [file, content] of await runJob({ kind: 'scenario', scenario }, play.kernels ? 'kernels' : 'course'))
    console.log(`Wrote ${keep(file.endsWith('.recorded.json') ? recordingPath(id) : join(LOGS, file), content)}`);
  keep(scenarioPath(id), Buffer.from(text));
}

const VERBS: Record<string, (id: string, play: Play) => Promise<string>> = {
  scenario: async (id, play) => (await labScenario(id, play, find)).text,
  simulate: async (id, play) => JSON.stringify(await simulatedCheckpoints(id, play, find), null, 2),

  async compare(id, play) {
    const lines = await compareLab(id, play, recordedCheckpoints(id), find);
    return [`${id}: ${lines.length === 0 ? 'agrees' : 'differs'}`, ...lines].join('\n  ');
  },
};

await runCommand(USAGE, async (operands) => {
  const verb = VERBS[operands[0] as string];
  const plays = readPlays();
  for (const id of operands.slice(verb ? 1 : 0)) {
    const play = plays[id];
    if (typeof play !== 'object') throw new Error(`plays.yaml doesn't say how to play ${id}.`);

    if (verb) console.log(await verb(id, play));
    else await record(id, play);
  }
});
