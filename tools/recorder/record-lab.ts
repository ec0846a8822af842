// `npm run record:lab`: makes a lab's scenario, plays it on the real tools, and compares the simulator with that.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labCatalogue } from '../../src/cli/labs';
import { runCommand } from './command-line';
import { keep } from './files';
import { runJob } from './job';
import { unmetClaims } from './labs/claims';
import { type Play, readPlay, readPlays, recordedCheckpoints, recordingPath, scenarioPath } from './labs/plays';
import { labScenario } from './labs/scenario';
import { compareLab, simulatedCheckpoints } from './labs/simulate';
import { readScenario } from './scenario/read';

const USAGE = 'npm run record:lab -- [scenario|simulate|compare] LAB[.ATTEMPT]…\nnpm run record:lab -- pending';
const LOGS = 'test-results/real-labs';

const catalogue = labCatalogue();
const find = (id: string) => catalogue.lab(id);

async function record(play: Play): Promise<void> {
  const { id } = play;
  const { text } = await labScenario(play, find);
  const journals = play.nodes.map((node) => `!save ${id}.${node}.log ${node} journalctl --no-pager -o short-precise`);
  const scenario = readScenario(scenarioPath(id), text + journals.join('\n'));

  for (const [file, content] of await runJob({ kind: 'scenario', scenario }, play.kernels ? 'kernels' : 'labs'))
    console.log(`Wrote ${keep(file.endsWith('.recorded.json') ? recordingPath(id) : join(LOGS, file), content)}`);
  keep(scenarioPath(id), Buffer.from(text));
}

/** Prints the plays that have no recording, or one of another scenario. Solutions come first. */
async function listPending(): Promise<void> {
  const plays = readPlays();

  for (const play of [...plays.filter(({ wrong }) => !wrong), ...plays.filter(({ wrong }) => wrong)]) {
    const path = scenarioPath(play.id);
    const isCurrent = existsSync(path) && readFileSync(path, 'utf8') === (await labScenario(play, find)).text;
    if (!isCurrent) console.log(play.id);
  }
}

const VERBS: Record<string, (play: Play) => Promise<string>> = {
  scenario: async (play) => (await labScenario(play, find)).text,
  simulate: async (play) => JSON.stringify(await simulatedCheckpoints(play, find), null, 2),

  async compare(play) {
    const lines = await compareLab(play, recordedCheckpoints(play.id), find);
    const unmet = await unmetClaims(play, recordedCheckpoints(play.id), find);
    return [`${play.id}: ${lines.length === 0 ? 'agrees' : 'differs'}`, ...lines, ...unmet].join('\n  ');
  },
};

await runCommand(USAGE, async (operands) => {
  if (operands[0] === 'pending') return listPending();

  const verb = VERBS[operands[0] as string];
  for (const id of operands.slice(verb ? 1 : 0)) {
    const play = readPlay(id);
    if (verb) console.log(await verb(play));
    else await record(play);
  }
});
