import { worldFacts } from '../analysis/facts/world-facts';
import { entryOf } from '../kernel/records';
import type { Check, Goal, Lab, Script } from '../lab/format/model';
import { LabError, problemText } from '../lab/format/problem';
import { readLab } from '../lab/format/read-lab';
import { adviceFor, afterTyping, latentAdvice } from '../lab/grading/advice';
import { failureOf } from '../lab/grading/checks';
import { grade, unmetRequiredGoals } from '../lab/grading/goals';
import { settle } from '../lab/grading/settle';
import { runTrial } from '../lab/grading/trial';
import type { Demand } from '../lab/prover/demands';
import { play } from '../lab/prover/play';
import { prove } from '../lab/prover/prover';
import { review } from '../lab/prover/review';
import { labWorld } from '../lab/worlds/lab-world';
import { respell } from '../programs/cluster/pcs/profile/respell';
import { withToolSet } from '../simulation/tool-set';
import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';
import { type AnswerKey, answerKeyOf } from './answer-key';
import { BASES } from './bases';
import { clueLines } from './clues';
import { type Drill, inCureOrder, isAcute, symptomOf } from './drill';
import { drillLab } from './drill-lab';
import { logsByCause } from './logs';
import { repairOf } from './repair';
import { siteOf } from './site';

/** Mutants are left out: they expect goals that know the solution, which those of a drill must not. */
const LAB_DEMANDS: readonly Demand[] = ['nothing', 'solution', 'expressions', 'omission', 'near-miss', 'hints', 'exam'];

const noOtherLab = (id: string) => Promise.reject(new Error(`a drill follows no lab, but names ${id}`));

/**
 * Proves a drill as a lab, and that its ticket is true, its clues are visible and its hints cover the latent causes. Returns
 * what is wrong with it. `worldSeed` stands for one student's luck: who becomes DC, and the timing.
 */
export async function proveDrill(
  drill: Drill,
  worldSeed = drill.seed,
  tools?: ToolSetName,
  demands = LAB_DEMANDS,
): Promise<string[]> {
  try {
    const lab = readLab(null, drillLab(drill));
    const key = answerKeyOf(drill, siteOf(drill.seed, BASES[drill.base]));
    const past: World[] = [];
    const prepared = await labWorld(lab, worldSeed, noOtherLab, [], { onMoment: (moment) => past.push(moment) });
    const start = await withToolSet(prepared, tools);
    const at = (unixSeconds: number) => past.findLast(({ epoch, now }) => epoch + now < unixSeconds * 1000) as World;
    const doubts = await review(lab, start, noOtherLab);
    if (doubts.length > 0) throw new LabError(doubts);
    const printed = { file: 'solution.sh', steps: await repairOf(lab, key, start) };
    const { findings } = await prove(
      { ...lab, solutions: [printed] },
      // A cure is one line, so it chains the precautions of its procedure too, which no goal need notice.
      { seed: worldSeed, find: noOtherLab, only: demands, wholeLines: true },
      start,
    );
    const failed = findings.filter(({ holds }) => !holds);
    return [
      ...setupProblems(at(key.changedAt)),
      ...(isAcute(drill) ? [] : await unearnedPoints(lab, start)),
      ...(await ticketProblems(drill, lab, key, start, at)),
      ...(await clueProblems(drill, lab, key, start, await withToolSet(at(key.changedAt), tools))),
      ...failed.map(({ demand, detail }) => `${demand}: ${detail}`),
      ...(failed.length === 0 ? await latentHintProblems(lab, key, start) : []),
    ];
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return error.problems.map((problem) => problemText(problem, 'en'));
  }
}

async function ticketProblems(
  drill: Drill,
  lab: Lab,
  { incidentAt }: AnswerKey,
  start: World,
  at: (unixSeconds: number) => World,
): Promise<string[]> {
  const [goal] = lab.goals as [Goal];
  const isServed = async (world: World) => (await failureOf(goal.checks[0] as Check, world)) === null;
  // Only the service's goal, because the last approved change may follow the incident.
  const isWell = async (world: World) => (await grade(lab, world))[0]?.verdict === 'met';
  const [before, after] = [at(incidentAt), at(incidentAt + 60)];
  const seconds = Array.from({ length: 60 }, (_, second) => at(incidentAt + second));
  const address = siteOf(drill.seed, BASES[drill.base]).values.get('address') ?? '';
  const holders = (world: World) =>
    Object.values(worldFacts(world).machines).filter(
      ({ running, addresses }) => running && addresses.eth2?.includes(address),
    );
  const isTrue = {
    down: async () => (await isServed(before)) && !(await isServed(after)) && !(await isServed(start)),
    degraded: async () => (await isWell(before)) && !(await isWell(after)) && (await isServed(start)),
    restart: () =>
      Object.values(after.machines).some(({ name, boot }) => boot !== entryOf(before.machines, name)?.boot),
    duplicate: () => seconds.some((world) => holders(world).length > 1),
    none: () => isServed(start),
  }[symptomOf(drill)];
  return (await isTrue()) ? [] : [`the ticket's symptom (${symptomOf(drill)}) or its time isn't true`];
}

/** The timeline and `pcs status` would show such a failure, and students would take it for a clue. */
const setupProblems = ({ history }: World): string[] =>
  history.flatMap(({ kind, machine, facts }) =>
    kind === 'resource.failed' ? `${facts.resource} fails on ${machine} before anything is wrong` : [],
  );

/** In an acute drill the first goal is open, which already withholds every point. */
async function unearnedPoints(lab: Lab, start: World): Promise<string[]> {
  const problems: string[] = [];
  for (const trial of lab.exam.filter(({ weight }) => weight))
    if ((await runTrial(trial, start)).verdict === 'passed') problems.push(`${trial.id} is passed without a repair`);
  return problems;
}

async function clueProblems(drill: Drill, lab: Lab, key: AnswerKey, start: World, healthy: World): Promise<string[]> {
  const problems: string[] = [];
  const order = inCureOrder(drill).map(({ id }) => id);
  const cured = key.causes.length > 1 ? await afterFirstCure(lab, start) : start;
  for (const [at, { id, clues, log }] of key.causes.entries()) {
    // The incident may hide a latent cause, so that one is looked for once the incident is over.
    const world = order.indexOf(id) <= order.indexOf(drill.causes[0].id) ? start : cured;
    for (const clue of clues) {
      const look = `${id}: ${clue.machine}# ${clue.command}`;
      const lines = await clueLines(clue, world);
      const whenHealthy = clue.sound ? [] : await clueLines(clue, healthy);
      if (!lines || !whenHealthy) problems.push(`${look}: its regular expression exceeded the backtracking limit`);
      if (lines?.length === 0) problems.push(`${look} doesn't show ${clue.shows}`);
      if (whenHealthy?.length) problems.push(`${look} shows ${clue.shows} in the healthy cluster too`);
    }
    if (log === undefined) continue;

    const logged = (await logsByCause(lab, key, start))?.[at];
    if (logged === null) problems.push(`${id}: the regular expression of its log exceeded the backtracking limit`);
    else if (!logged?.length) problems.push(`${id}: no log has ${log} from this cause alone`);
  }
  return problems;
}

async function afterFirstCure(lab: Lab, start: World): Promise<World> {
  const { steps } = lab.solutions[0] as Script;
  const firstWait = steps.findIndex(({ command }) => command.startsWith('sleep '));
  return (await play(lab, start, steps.slice(0, firstWait + 1))).at(-1) as World;
}

/** The lab's proof follows hints until the goals are met. Latent causes remain then, and their hints must name every cure. */
async function latentHintProblems(lab: Lab, key: AnswerKey, start: World): Promise<string[]> {
  const cures: string[] = [];
  for (const { machine, command } of key.causes.flatMap(({ cure }) => cure))
    cures.push(`${machine}# ${await respell(command, start.tools)}`);
  const typed = new Set<string>();
  let world = await settle(lab, start);
  for (let left = cures.length + 5; left > 0; left--) {
    const isOpen = unmetRequiredGoals(lab, await grade(lab, world)).length > 0;
    const { command } = (await (isOpen ? adviceFor : latentAdvice)(lab, world, 'service')) ?? {};
    if (!command) return cures.flatMap((cure) => (typed.has(cure) ? [] : `no hint gives ${cure}`));
    typed.add(`${command.machine}# ${command.text}`);
    world = await afterTyping(lab, world, command);
  }
  return [`the hints don't end: ${[...typed].at(-1)}`];
}
