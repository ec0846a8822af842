import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { clusterWorld } from '../lab/worlds/debian/cluster';
import { kernelsWorld } from '../lab/worlds/debian/kernels';
import { offerDebianPackages } from '../programs/families';
import type { ToolSetName } from '../world/tool-set';
import { type Replay, replayScenario } from './cluster-replay';
import { lineDifferences } from './differences';
import { readJournals } from './journals';
import { normalise } from './normalise';
import { comparePolls, recordedPolls } from './polls';
import {
  type ConformanceOptions,
  type ConformanceResult,
  type Failure,
  isRecorded,
  type RecordedLine,
  readJsonLines,
  type StepOutput,
} from './recording';
import { parseScenario } from './scenario';
import { readSetup } from './setups';

/**
 * Plays each recorded scenario once in the world `recording` and compares stdout, stderr and exit status of every step after
 * `normalise`. A poll (one command on one node) is one more case, compared as the sequence of its distinct states.
 */
export async function runClusterConformance(
  data: string,
  { filter, aids = true, tools }: ConformanceOptions = {},
): Promise<ConformanceResult> {
  let total = 0;
  const failures: Failure[] = [];
  for (const name of scenarioNames(data, filter)) {
    const result = await scenarioRun(data, name, aids, tools);
    total += result.total;
    failures.push(...result.failures);
    process.stderr.write(`${name}: ${result.total - result.failures.length} of ${result.total}\n`);
  }
  return { area: 'cluster', passed: total - failures.length, total, failures };
}

function sourcesOf(data: string): string {
  const sources = [join(data, 'recorder', 'scenarios'), join(data, 'scenarios')].find((folder) => existsSync(folder));
  if (!sources) throw new Error(`no folder of scenarios in ${data}`);
  return sources;
}

/** The scenarios that were recorded and whose names contain `filter`. */
export function scenarioNames(data: string, filter = ''): string[] {
  return readdirSync(sourcesOf(data))
    .filter((file) => file.endsWith('.scn'))
    .map((file) => basename(file, '.scn'))
    .filter((name) => name.includes(filter) && isRecorded(join(data, `${name}.jsonl`)))
    .sort();
}

const runs = new Map<string, ReturnType<typeof replayAndCompare>>();

/** Replays a scenario once, for both `cluster` (its outputs) and `faults` (its journals). */
export function scenarioRun(data: string, name: string, aids: boolean, tools: ToolSetName = 'course') {
  const key = JSON.stringify([data, name, aids, tools]);
  const run = runs.get(key) ?? replayAndCompare(data, name, aids, tools);
  runs.set(key, run);
  return run;
}

async function replayAndCompare(data: string, name: string, aids: boolean, tools: ToolSetName) {
  const recorded = readJsonLines<RecordedLine>(join(data, `${name}.jsonl`));
  const lines = parseScenario(readFileSync(join(sourcesOf(data), `${name}.scn`), 'utf8'));
  const setup = readSetup(data, name);
  await offerDebianPackages();
  const hasKernels = lines.some((line) => line.kind === 'directive' && line.name === 'kernels');
  const start = hasKernels ? kernelsWorld() : setup.packages && clusterWorld(setup.packages);
  const recording = { recorded, journals: readJournals(data, name, recorded), setup, start };
  return compareRun(name, recorded, await replayScenario(recording, lines, aids, tools));
}

function compareRun(name: string, recorded: readonly RecordedLine[], played: Replay) {
  const failures: Failure[] = [];
  let total = 0;
  const ours = new Map<string, StepOutput[]>();
  for (const step of played.steps) push(ours, `${step.node} ${step.cmd}`, step);
  recorded.forEach((line, index) => {
    if (
      line.cmd === undefined ||
      line.node === undefined ||
      line.poll ||
      line.rc === undefined ||
      line.stdout === undefined
    )
      return;
    total++;
    const id = `${name}:${index + 1}`;
    const step = ours.get(`${line.node} ${line.cmd}`)?.shift();
    const detail = step ? differences(line, step) : 'never ran';
    if (detail !== '') failures.push({ id, detail: `${line.node}# ${line.cmd}\n${detail}` });
  });
  for (const { series, at } of recordedPolls(recorded)) {
    total++;
    const mine = played.polls.get(`${at}`)?.get(`${series[0]?.node} ${series[0]?.cmd}`) ?? [];
    const problem = comparePolls(series, mine);
    if (problem !== null)
      failures.push({ id: `${name}:poll ${at} ${series[0]?.node} ${series[0]?.cmd}`, detail: problem });
  }
  return { total, failures, recorded, played };
}

function push<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const list = map.get(key);
  if (list) list.push(value);
  else map.set(key, [value]);
}

function differences(line: RecordedLine, step: StepOutput): string {
  const parts: string[] = [];
  if (line.rc !== step.rc) parts.push(`rc: ${line.rc} wanted, ${step.rc} got`);
  for (const stream of ['stdout', 'stderr'] as const) {
    const wanted = normalise(line[stream] ?? '');
    const got = normalise(step[stream]);
    if (wanted !== got) parts.push(`${stream}:\n${lineDifferences(wanted, got)}`);
  }
  return parts.join('\n');
}
