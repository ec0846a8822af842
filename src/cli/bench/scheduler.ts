import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { median } from '../../kernel/median';
import { runScheduler } from '../../pacemaker/scheduler/index';
import { simulationReport } from '../../pacemaker/scheduler/simulation/report';
import { parseXml } from '../../xml/parse';
import { haveCrmSimulate, processesMs, profileMs } from './crm-simulate';
import type { Figure } from './figure';
import { madeUpCib } from './made-up-cib';

/** Any moment will do; the same one each time. */
const NOW = Date.UTC(2024, 2, 1, 12);
/** Warm-up rounds for the JIT compiler, and measured rounds. */
const WARM_UP = 2;
const ROUNDS = 5;
/** These take about as long as the C library's ten, so that a busy moment weighs alike on both. */
const SUITE_ROUNDS = 21;
const LARGE = { nodes: 32, resources: 1000, settled: true } as const;
/** Heap limit of the measured process in MB, so that its peak reflects what it needs rather than lazy garbage collection. */
const HEAP_MB = 200;
/** A limit for the young generation, which Node otherwise lets grow several times larger, whatever a program needs. */
const SEMI_SPACE_MB = 16;
/** Over a process that has loaded the scheduler and is otherwise idle, whose size depends on Node's version. */
const GROWTH_MB_MAX = 180;

/** Limits: times the C library in process, and times whole processes of crm_simulate. */
const IN_PROCESS_MAX = 0.5;
const LARGE_IN_PROCESS_MAX = 0.12;
const PROCESSES_MAX = 0.3;

interface Timing {
  readonly ms: number;
  readonly peakMb: number;
  /** The process's size before it read the cluster. */
  readonly idleMb: number;
}

/** Times of our scheduler beside those of the real one, on the regression suite and on a large made-up cluster. */
export async function schedulerBench(data: string): Promise<Figure[]> {
  const real = haveCrmSimulate();
  if (!real) process.stderr.write('scheduler: no crm_simulate on this machine, so nothing to compare with\n');
  const figures: Figure[] = [];
  const suite = join(data, 'scheduler', 'xml');
  if (existsSync(suite)) figures.push(...suiteFigures(suite, real));
  else process.stderr.write('scheduler: the recorded cases are not here\n');
  return [...figures, ...largeFigures(real)];
}

function suiteFigures(suite: string, real: boolean): Figure[] {
  const texts = new Map<string, string>();
  for (const file of readdirSync(suite).sort())
    texts.set(file.replace(/\.gz$/, ''), gunzipSync(readFileSync(join(suite, file))).toString('utf8'));
  const cibs = [...texts.values()].map((text) => parseXml(text));
  const scheduleAll = () => {
    for (const cib of cibs) runScheduler(cib, NOW);
  };
  const inProcess = rounds(processorMs, scheduleAll, SUITE_ROUNDS);
  const whole = rounds(wallMs, () => {
    for (const text of texts.values()) {
      const cib = parseXml(text);
      const result = runScheduler(cib, NOW);
      result.placement.report({ scores: true, utilization: false });
      simulationReport(result, NOW);
    }
  });
  const name = `scheduler, ${texts.size} cases`;
  const figures: Figure[] = [
    { name: `${name}, in process`, unit: 'ms', value: inProcess },
    { name: `${name}, from text to report`, unit: 'ms', value: whole },
  ];
  if (!real) return figures;
  return withFolder(texts, (folder, files) => {
    const library = profileMs(folder, 10);
    const processes = processesMs(files);
    return [
      ...figures,
      { name: `${name}, the C library`, unit: 'ms', value: library },
      { name: `${name}, processes of crm_simulate`, unit: 'ms', value: processes },
      { name: `${name}: in process`, unit: '× C', value: inProcess / library, limit: IN_PROCESS_MAX },
      { name: `${name}: whole`, unit: '× processes', value: whole / processes, limit: PROCESSES_MAX },
    ];
  });
}

function largeFigures(real: boolean): Figure[] {
  const { ms, peakMb, idleMb } = measureApart(LARGE);
  const name = `scheduler, ${LARGE.nodes} nodes × ${LARGE.resources} resources`;
  const figures: Figure[] = [
    { name, unit: 'ms', value: ms },
    { name: `${name}, whole process at its peak`, unit: 'MB', value: peakMb },
    { name: `${name}, growth over an idle process`, unit: 'MB', value: peakMb - idleMb, limit: GROWTH_MB_MAX },
  ];
  if (!real) return figures;
  const library = profileOf(madeUpCib(LARGE), 2);
  return [
    ...figures,
    { name: `${name}, the C library`, unit: 'ms', value: library },
    { name: `${name}: in process`, unit: '× C', value: ms / library, limit: LARGE_IN_PROCESS_MAX },
  ];
}

/** The C library's time for one CIB, in milliseconds. */
export function profileOf(text: string, repeat: number): number {
  return withFolder(new Map([['made-up.xml', text]]), (folder) => profileMs(folder, repeat));
}

/** A process of its own schedules a made-up cluster, since the peak of memory is a process's. */
function measureApart(size: { nodes: number; resources: number; settled: boolean }): Timing {
  const runner = fileURLToPath(new URL('../../../tools/run.mjs', import.meta.url));
  const limits = [`--max-old-space-size=${HEAP_MB}`, `--max-semi-space-size=${SEMI_SPACE_MB}`];
  const child = spawnSync(process.execPath, [...limits, runner, 'bench/made-up-cluster.ts', JSON.stringify(size)], {
    encoding: 'utf8',
  });
  if (child.status !== 0) throw new Error(`the made-up cluster can't be scheduled: ${child.stderr}`);
  return JSON.parse(child.stdout) as Timing;
}

/**
 * Schedules a made-up cluster in this process, so many times a round: milliseconds for one time, and the most memory that
 * the process ever had.
 */
export function measureMadeUp(size: { nodes: number; resources: number; settled: boolean }, repeat = 1): Timing {
  const idleMb = settledSizeMb();
  const cib = parseXml(madeUpCib(size));
  const roundMs = rounds(processorMs, () => {
    for (let time = 0; time < repeat; time++) runScheduler(cib, NOW);
  });
  return { ms: roundMs / repeat, peakMb: process.resourceUsage().maxRSS / 1000, idleMb };
}

/** V8 enlarges its young generation for any program that allocates, so scheduling a tiny cluster lets it do that first. */
function settledSizeMb(): number {
  const text = madeUpCib({ nodes: 2, resources: 20, settled: true });
  for (let round = 0; round < 200; round++) runScheduler(parseXml(text), NOW);
  return process.resourceUsage().maxRSS / 1000;
}

const wallMs = (): number => performance.now();

/** Processor time, which crm_simulate reports too. It includes this process's compiler and garbage collector threads. */
function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Median of the rounds after warming up, in milliseconds of that clock. */
function rounds(clock: () => number, action: () => void, count = ROUNDS): number {
  const values: number[] = [];
  for (let round = 0; round < WARM_UP + count; round++) {
    const begin = clock();
    action();
    if (round >= WARM_UP) values.push(clock() - begin);
  }
  return median(values);
}

function withFolder<T>(texts: ReadonlyMap<string, string>, use: (folder: string, files: string[]) => T): T {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-cibs-'));
  try {
    const files = [...texts.keys()].map((name) => join(folder, name));
    for (const [name, text] of texts) writeFileSync(join(folder, name), text);
    return use(folder, files);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
