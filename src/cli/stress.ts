import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { isInconclusive } from '../analysis/stress/conclusion';
import type { ScenarioResult } from '../analysis/stress/run';
import { summarize } from '../analysis/stress/summary';
import { type StressWorker, WORKERS_MAX } from '../engine/stress/pool';
import { answerStress } from '../engine/stress/worker';
import { runScenarios } from '../library/stress';
import { reportText } from '../library/stress-report';
import { DEFAULT_BUDGET } from '../search/search';
import { Simulation } from '../simulation/simulation';
import { isLanguage } from '../text/translated';
import type { World } from '../world/world';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { searchWithProgress } from './search';
import { searchReport } from './search-report';
import { scenarioJson } from './stress-json';
import { readTranscript } from './transcript';
import { TranscriptPlayer } from './transcript-player';
import { WORLD_OPTIONS, worldFor } from './world-options';

const WORKER = 'stress worker';
const NOT_JUDGED = 3;
const INTERRUPTED = 130;
/** With Node's default size, a long search in two threads takes a gigabyte. */
const THREAD_LIMITS = { maxYoungGenerationSizeMb: 48 };

/** `quorate stress`: plays a transcript, then tests the cluster. Exits with 1 if there are findings. */
export async function stressCommand(args: readonly string[]): Promise<number> {
  if (workerData === WORKER) return serve();
  const { values, positionals } = parseArguments(args, {
    ...WORLD_OPTIONS,
    json: { type: 'boolean', default: false },
    full: { type: 'boolean', default: false },
    strict: { type: 'boolean', default: false },
    pairs: { type: 'boolean', default: false },
    search: { type: 'boolean', default: false },
    budget: { type: 'string' },
    language: { type: 'string', default: 'en' },
    jobs: { type: 'string', default: String(Math.min(availableParallelism(), WORKERS_MAX)) },
  });
  const { language, json, pairs } = values;
  const jobs = Number(values.jobs);
  if (positionals.length > 1) throw new CliError('stress takes at most one FILE, or - for standard input');
  if (!isLanguage(language)) throw new CliError(`--language takes en or ko, not "${language}"`);
  if (!Number.isInteger(jobs) || jobs < 1 || jobs > 64)
    throw new CliError(`--jobs takes a whole number from 1 to 64, not "${values.jobs}"`);
  const budget = Number(values.budget ?? DEFAULT_BUDGET);
  if (values.budget !== undefined && !values.search) throw new CliError('--budget needs --search');
  if (!Number.isSafeInteger(budget) || budget < 1)
    throw new CliError(`--budget takes a whole number of schedules, at least 1, not "${values.budget}"`);
  const world = await clusterAfter(positionals[0], await worldFor(values, language));

  const printJson = (result: ScenarioResult) =>
    process.stdout.write(`${JSON.stringify(scenarioJson(result, world))}\n`);
  // A search's jobs are short, so the other threads would mostly wait for this one to hand them out.
  const own = values.search && jobs > 1 ? [] : [inThisThread];
  // A thread runs this same command, whether that is the sources' bundle or the installed one.
  const threads = Array.from(
    { length: jobs - own.length },
    () => new Worker(process.argv[1] ?? '', { argv: ['stress'], workerData: WORKER, resourceLimits: THREAD_LIMITS }),
  );
  const workers = [...own, ...threads.map(inThread)];
  try {
    const results = await runScenarios(workers, world, { pairs, onResult: json ? printJson : undefined });
    if (results.length === 0)
      throw new CliError('no cluster is running; name a world with one (--world after-nfs), or a FILE that starts one');

    const summary = summarize(results);
    const report = (searched = 0) =>
      json || process.stdout.write(reportText(results, summary, language, values.full, searched));
    const statusOf = (findings: number, isOpen: boolean) =>
      findings > 0 ? 1 : values.strict && isOpen ? NOT_JUDGED : 0;
    // A report without findings waits for the search, which may have some.
    const isFinal = !values.search || summary.findings.length > 0;
    if (isFinal) report();
    if (!values.search) return statusOf(summary.findings.length, isInconclusive(results));

    const found = await searchWithProgress(workers, world, budget, language);
    if (!isFinal) report(found.findings.length);
    process.stdout.write(
      json ? `${JSON.stringify({ id: 'search', ...found })}\n` : searchReport(found, language, values.full),
    );
    if (found.isCancelled) return INTERRUPTED;
    return statusOf(
      summary.findings.length + found.findings.length,
      isInconclusive(results) || found.coverage.unfinished > 0,
    );
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
  }
}

/** A command that fails is reported and the test goes on: a slip may be just what is to be found. */
async function clusterAfter(file: string | undefined, start: World): Promise<World> {
  const entries = file === undefined ? [] : readTranscript(file, Object.keys(start.machines), true);
  const simulation = new Simulation(start);
  const player = new TranscriptPlayer(simulation);
  for (const entry of entries) {
    if (entry.kind === 'step' && !Object.hasOwn(simulation.world.machines, entry.node))
      throw new CliError(`there is no machine ${entry.node}`);
    const step = await player.play(entry);
    if (entry.kind === 'fault' && 'error' in step) throw new CliError(`line ${entry.line}: ${step.error}`);
    if (entry.kind === 'step' && 'rc' in step && step.rc !== 0)
      process.stderr.write(`quorate: exit status ${step.rc}: ${entry.node}# ${entry.cmd}\n`);
  }
  return simulation.closed();
}

/** Yields first, so that the other threads' answers are handled between two scenarios. */
const inThisThread: StressWorker = async (request) => {
  await new Promise(setImmediate);
  return answerStress(request);
};

const inThread =
  (thread: Worker): StressWorker =>
  async (request) => {
    thread.postMessage(request);
    return (await once(thread, 'message'))[0];
  };

function serve(): number {
  parentPort?.on('message', async (request) => parentPort?.postMessage(await answerStress(request)));
  return 0;
}
