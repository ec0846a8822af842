// Scripts that are run both on a real node and on node1 of the lab own-agent, and must print the same.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab, Script } from '../../../src/lab/format/model';
import { grade, unmetRequiredGoals } from '../../../src/lab/grading/goals';
import { settle } from '../../../src/lab/grading/settle';
import { runTrial } from '../../../src/lab/grading/trial';
import { misconceptionsOf } from '../../../src/lab/misconceptions/read';
import { play } from '../../../src/lab/prover/play';
import { variedScript } from '../../../src/lab/prover/requirements/attempt';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';

export const FOLDER = 'test/integration/own-agents';
const AGENT_PATH = '/usr/lib/ocf/resource.d/local/stock';

export interface Case {
  readonly name: string;
  readonly script: string;
  /** The file that holds what the real node printed. */
  readonly recording: string;
  /** Absent if the case only tries tools. */
  readonly agent?: string;
}

const catalogue = labCatalogue();
export const ownAgentLab = (): Promise<Lab> => catalogue.lab('own-agent');

const read = (path: string) => readFileSync(path, 'utf8');

const filesIn = (folder: string) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? join(folder, entry.name) : []));

function caseOf(folder: string, name: string, script: string): Case {
  return { name, script, recording: join(folder, 'recorded', `${name}.txt`) };
}

/** A command that installs an agent on its machine. */
const installing = (agent: string): string =>
  `cat > ${AGENT_PATH} <<'END_OF_AGENT'\n${agent.trimEnd()}\nEND_OF_AGENT\nchmod 755 ${AGENT_PATH}`;

const agentCase = (folder: string, name: string, agent: string): Case => ({
  ...caseOf(folder, name, `${installing(agent)}\n${read(`${FOLDER}/exercise-agent.sh`)}`),
  agent,
});

/** Each file of the folder is an agent. */
export const agentCases = (folder: string): Case[] =>
  filesIn(folder).map((path) => agentCase(folder, basename(path), read(path)));

/** The scripts that try the tools which agents use. */
export const toolCases = (): Case[] =>
  filesIn(`${FOLDER}/tools`).map((path) => caseOf(FOLDER, basename(path, '.sh'), read(path)));

const AGENT_TEXT = /<<'EOF'\n([\s\S]*)\nEOF/;

const agentIn = ({ steps }: Script) => steps.flatMap(({ command }) => AGENT_TEXT.exec(command)?.[1] ?? [])[0];

/** The distinct agents of the lab's right attempts and of its misconceptions. Each of the latter is named after what it fails. */
export function labCases(lab: Lab): Case[] {
  const right = [...lab.solutions, ...lab.rightAttempts].map((script) => ({
    name: basename(script.file, '.sh'),
    script,
  }));
  const wrong = misconceptionsOf(lab).flatMap(({ attempts, explains, line }) =>
    attempts.map((attempt, at) => ({
      name: `wrong-${explains[0]}${at > 0 ? `-${at + 1}` : ''}`,
      script: variedScript(attempt, lab, { file: 'wrong/misconceptions.yaml', line }),
    })),
  );

  const names = new Map<string, string>();
  for (const { name, script } of [...right, ...wrong]) {
    const agent = agentIn(script);
    if (agent !== undefined && !names.has(agent)) names.set(agent, name);
  }
  return [...names].map(([agent, name]) => agentCase(FOLDER, name, agent));
}

/** A recording begins with this line, so that it is noticed when something that went into it has changed. */
export function headingOf({ script }: Case): string {
  const handouts = ['try-agent', 'meta-data.xml'].map((name) => read(`labs/own-agent/files/${name}`));
  const inputs = [script, read(`${FOLDER}/stockd.c`), ...(script.includes('try-agent') ? handouts : [])];
  return `Recorded on Debian 12 from ${createHash('sha256').update(inputs.join('')).digest('hex').slice(0, 12)}\n`;
}

/** Undefined if there is no recording of the case as it is now. */
export function recordedOutput(each: Case): string | undefined {
  const text = existsSync(each.recording) ? read(each.recording) : '';
  const heading = headingOf(each);
  return text.startsWith(heading) ? text.slice(heading.length) : undefined;
}

/** The script comes through a file, so that `pgrep -f` doesn't find its text. */
export const RUN_SCRIPT = 'cat > /root/case; bash /root/case < /dev/null 2>&1';
export const LIMIT_SECONDS = 900;

let start: Promise<World> | undefined;

function startOfLab(): Promise<World> {
  start ??= ownAgentLab().then((lab) => labWorld(lab, 1, (id) => catalogue.lab(id)));
  return start;
}

export async function simulatedOutput({ script }: Case): Promise<string> {
  const sandbox = new Sandbox(await startOfLab(), { turns: Number.POSITIVE_INFINITY });
  return (await sandbox.command('node1', RUN_SCRIPT, { stdin: script, limit: LIMIT_SECONDS * 1000 })).stdout;
}

/** The required goals and the trials that fail when the lab's solution is typed with this agent in place of its own. */
export async function failuresOf(agent: string): Promise<string[]> {
  const lab = await ownAgentLab();
  const steps = lab.solutions[0]?.steps.map((step) =>
    AGENT_TEXT.test(step.command) ? { ...step, command: installing(agent) } : step,
  );
  const first = await startOfLab();
  const world = await settle(lab, (await play(lab, first, steps ?? [])).at(-1) ?? first);

  const failures = unmetRequiredGoals(lab, await grade(lab, world)).map(({ goal }) => `goal ${goal}`);
  for (const trial of lab.exam) if ((await runTrial(trial, world)).verdict !== 'passed') failures.push(trial.id);
  return failures;
}
