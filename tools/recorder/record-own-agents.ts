// `npm run record:own-agents`: tries agents for the lab own-agent on a real node and in the simulator, and compares the two.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import {
  agentCases,
  type Case,
  FOLDER,
  failuresOf,
  headingOf,
  LIMIT_SECONDS,
  labCases,
  ownAgentLab,
  RUN_SCRIPT,
  recordedOutput,
  simulatedOutput,
  toolCases,
} from '../../test/integration/own-agents/cases';
import { runCommand } from './command-line';
import { keep } from './files';
import { runJob } from './job';
import { readScenario } from './scenario/read';

const USAGE = 'npm run record:own-agents -- [compare|simulate|grade] lab|tools|FOLDER [NAME…]';

function compiledTwin(): Buffer {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-stockd-'));
  try {
    execFileSync('cc', ['-Os', '-s', '-o', join(folder, 'stockd'), `${FOLDER}/stockd.c`]);
    return readFileSync(join(folder, 'stockd'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const withInput = (input: string, command: string) => `node1[${LIMIT_SECONDS}]<${JSON.stringify(input)}$ ${command}`;

const upload = (path: string, content: Buffer) =>
  withInput(content.toString('base64'), `mkdir -p ${dirname(path)}; base64 -d > ${path}; chmod 755 ${path}`);

const ownScript = (name: string) => withInput(readFileSync(`${FOLDER}/${name}`, 'utf8'), 'bash -c "$(cat)"');

async function record(cases: readonly Case[]): Promise<void> {
  const { handouts } = await ownAgentLab();
  const lines = [
    '!up node1',
    upload('/usr/sbin/stockd', compiledTwin()),
    // ocf-tester calls it, and the nodes' system lacks it.
    upload('/usr/bin/xmllint', readFileSync('/usr/bin/xmllint')),
    ...handouts.flatMap(({ machine, to, content }) =>
      machine === 'node1' && to ? upload(to, Buffer.from(content)) : [],
    ),
    ownScript('real-node.sh'),
    ...cases.flatMap(({ script }) => [withInput(script, RUN_SCRIPT), `~${ownScript('reset-real-node.sh')}`]),
  ];

  const files = await runJob({ kind: 'scenario', scenario: readScenario('agents.scn', lines.join('\n')) }, 'course');
  const steps = String(files.get('agents.jsonl'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { cmd?: string; rc?: number; stdout: string; stderr: string });

  const failed = steps.find(({ cmd, rc }) => cmd !== RUN_SCRIPT && rc);
  if (failed) throw new Error(`The node could not be prepared: ${failed.stderr}`);

  const outputs = steps.filter(({ cmd }) => cmd === RUN_SCRIPT);
  for (const [at, each] of cases.entries())
    console.log(`Wrote ${keep(each.recording, Buffer.from(headingOf(each) + outputs[at]?.stdout))}`);
}

async function compare(each: Case): Promise<void> {
  const real = recordedOutput(each)?.split('\n');
  if (!real) throw new Error(`${each.name} has not been recorded as it is now.`);

  const ours = (await simulatedOutput(each)).split('\n');
  const at = [...real, ''].findIndex((line, index) => line !== (ours[index] ?? ''));
  const verdict = real.find((line) => line.startsWith('The agent ')) ?? '';
  console.log(`${each.name}: ${at < 0 ? 'agrees' : `differs in line ${at + 2} of ${each.recording}`}. ${verdict}`);
  if (at < 0) return;

  console.log(`  real: ${real[at]}\n  ours: ${ours[at]}`);
  process.exitCode = 1;
}

async function casesOf(source: string): Promise<Case[]> {
  if (source === 'lab') return labCases(await ownAgentLab());
  return source === 'tools' ? toolCases() : agentCases(source);
}

const VERBS: Record<string, (each: Case) => Promise<void>> = {
  compare,
  simulate: async (each) => console.log(`== ${each.name}\n${await simulatedOutput(each)}`),

  async grade({ name, agent }) {
    if (agent === undefined) throw new Error(`${name} is not an agent.`);

    const failures = await failuresOf(agent);
    console.log(`${name}: ${failures.length === 0 ? 'passes' : `fails ${failures.join(', ')}`}`);
  },
};

await runCommand(USAGE, async (operands) => {
  const verb = VERBS[operands[0] as string];
  const [source = 'lab', ...names] = operands.slice(verb ? 1 : 0);
  const cases = (await casesOf(source)).filter(({ name }) => names.length === 0 || names.includes(name));
  if (cases.length === 0) throw new Error(`${source} has no such case.`);

  if (verb) {
    for (const each of cases) await verb(each);
    return;
  }

  const due = cases.filter((each) => names.length > 0 || recordedOutput(each) === undefined);
  if (due.length > 0) await record(due);
});
