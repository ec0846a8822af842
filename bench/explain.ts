// `node tools/run.mjs bench/explain.ts [LAB…] [--sample N] [--seed N] [--shard I/N] [--no-solution] [--count] [--missed LOG]`: how often
// the search names the line of a slip, with the written hints off. The sample takes a slip from each lab in turn, and of each
// kind in turn. The shards 1/N to N/N have no slip in common, and each measures its share of the sample.
// `--lines N` fills each attempt up to N lines, with commands that look at something or keep a note.
// `--missed` takes the output of an earlier run, and measures again the slips that weren't both named and repaired there.
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { labCatalogue } from '../src/cli/labs';
import { explain, firstQuestion, prepare, type Question } from '../src/explain/explain';
import type { Explanation } from '../src/explain/explanation';
import { Replay } from '../src/explain/work/replay';
import { workOfScript } from '../src/explain/work/script-work';
import { median } from '../src/kernel/median';
import type { Lab } from '../src/lab/format/model';
import { grade } from '../src/lab/grading/goals';
import { settle } from '../src/lab/grading/settle';
import { runTrial } from '../src/lab/grading/trial';
import { aftermath, play } from '../src/lab/prover/play';
import { hashText } from '../src/network/addresses';
import { MistakeError } from '../src/text/mistake';
import type { World } from '../src/world/world';
import { report } from './report';
import { SLIP_KINDS, type Slip, slipsOf } from './slips';

const NAMED_MIN = 0.9;

const { values, positionals } = parseArgs({
  options: {
    sample: { type: 'string', default: '1000' },
    seed: { type: 'string', default: '1' },
    shard: { type: 'string', default: '1/1' },
    'no-solution': { type: 'boolean', default: false },
    count: { type: 'boolean', default: false },
    lines: { type: 'string', default: '0' },
    missed: { type: 'string' },
  },
  allowPositionals: true,
});
const [shard = 0, shards = 0] = /^(\d+)\/(\d+)$/.exec(values.shard)?.slice(1).map(Number) ?? [];
if (shard < 1 || shard > shards) throw new Error(`--shard takes I/N, with I from 1 to N: ${values.shard}`);
const sample = Math.ceil((Number(values.sample) - shard + 1) / shards);
const catalogue = labCatalogue(`${process.cwd()}/labs`);
const rank = (text: string) => hashText(`${values.seed} ${text}`);
const missed = values.missed === undefined ? undefined : missedIn(readFileSync(values.missed, 'utf8'));
const ids = (positionals.length > 0 ? positionals : catalogue.labs.map(({ id }) => id))
  .filter((id) => missed?.some((title) => title.startsWith(`${id} `)) ?? true)
  .sort((a, b) => rank(a) - rank(b));

const titleOf = (lab: string, { change }: Slip) => `${lab} ${change.slice(0, 110)}`;

/** The titles of a log's slips that weren't named, or got no repair that works. */
function missedIn(log: string): string[] {
  const entries = log.matchAll(
    /^(named|other|none) (.*) \| (?:goal|trial) .*\n.* Repair (works|fails|none|next step):/gm,
  );
  return [...entries].flatMap(([, verdict, title = '', repair]) =>
    verdict !== 'named' || repair === 'fails' || repair === 'none' ? title : [],
  );
}

interface Source {
  readonly lab: Lab;
  readonly start: World;
  readonly slips: Slip[];
}

async function sourceOf(id: string): Promise<Source> {
  const loaded = await catalogue.load(id);
  const start = await loaded.start(1);
  const lab = loaded.variantFor(start);
  const solved = await aftermath((await play(lab, start, lab.solutions[0]?.steps ?? [])).at(-1) as World);
  const slips = slipsOf(lab, solved)
    .filter((slip) => missed?.includes(titleOf(id, slip)) ?? true)
    .sort((a, b) => rank(a.change) - rank(b.change))
    .filter((_, at) => at % shards === shard - 1);
  return { lab: { ...lab, hints: [], ...(values['no-solution'] && { solutions: [] }) }, start, slips };
}

/** The changed line is shown, or the commands that are said to be missing are those of the original step. */
function isNamed({ cause }: Explanation, { changed, original }: Slip, start: World): boolean {
  if (!cause) return false;
  if (cause.kind !== 'repeat' && cause.lines.some(({ number }) => number === changed)) return true;
  const lost = original ? workOfScript(start, [original]).lines : [];
  const isMissing = ['add', 'repeat', 'next'].includes(cause.kind);
  return isMissing && cause.corrected.some(({ text }) => lost.some(({ command }) => command === text));
}

/** Types a repair as the prover types a script, and judges the whole goal or trial. */
async function isRepaired(lab: Lab, world: World, { repair, subject }: Explanation): Promise<boolean> {
  const steps = (repair ?? []).map(({ machine, text }) => ({
    machine,
    user: 'root',
    command: `${text}\nsleep 5`,
    line: 1,
  }));
  const end = await settle(lab, await aftermath((await play(lab, world, steps)).at(-1) as World));
  const trial = subject.kind === 'trial' && lab.exam.find(({ id }) => id === subject.id);
  if (trial) return (await runTrial(trial, end)).verdict === 'passed';
  return (await grade(lab, end)).some(({ goal, verdict }) => goal === subject.id && verdict === 'met');
}

const processorSeconds = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;

interface Outcome {
  readonly verdict: 'named' | 'other' | 'none';
  readonly subject: string;
  readonly repair: 'works' | 'fails' | 'none' | 'next step';
  readonly toCause: number;
  readonly toRepair: number;
  /** The part of `toCause` that the page can't do beforehand. */
  readonly searching: number;
}

const FILLERS = ['ip -br address', 'systemctl status sshd', 'ls -l /etc', 'date >> /root/notes.txt', 'lsblk'];

function padded(steps: Slip['steps'], { machines }: Lab): Slip['steps'] {
  const fillers = Array.from({ length: Number(values.lines) - steps.length }, (_, at) => ({
    machine: machines[0] as string,
    user: 'root',
    command: FILLERS[at % FILLERS.length] as string,
    line: steps.length + at + 1,
  }));
  return [...fillers, ...steps];
}

/** Undefined if the lab doesn't notice the slip. The times include the replay of the attempt itself. */
async function measure({ lab, start }: Source, slip: Slip): Promise<Outcome | undefined> {
  let began = processorSeconds();
  const work = await Replay.of(lab, workOfScript(start, padded(slip.steps, lab)));
  const world = await work.end();
  const played = processorSeconds() - began;
  const question: Question | null = await firstQuestion(lab, world);
  if (!question) return undefined;

  began = processorSeconds() - played;
  await prepare(work);
  const prepared = processorSeconds() - began;

  let toCause: number | undefined;
  const explanation = await explain(work, question, { onCause: () => (toCause = processorSeconds() - began) });
  if (!explanation) return undefined;
  const toRepair = processorSeconds() - began;
  const { cause, repair, subject, replays } = explanation;
  const isNext = cause?.kind === 'next';
  const outcome: Outcome = {
    verdict: isNamed(explanation, slip, start) ? 'named' : cause ? 'other' : 'none',
    subject: subject.kind,
    repair: isNext ? 'next step' : !repair ? 'none' : (await isRepaired(lab, world, explanation)) ? 'works' : 'fails',
    toCause: toCause ?? toRepair,
    toRepair,
    searching: (toCause ?? toRepair) - prepared,
  };
  const times = `${outcome.toCause.toFixed(1)}/${toRepair.toFixed(1)} s, ${replays} replays`;
  console.log(`${outcome.verdict} ${titleOf(lab.id, slip)} | ${subject.kind} ${subject.id}, ${times}`);
  console.log(
    `    ${cause?.text.en ?? ''} Repair ${outcome.repair}: ${
      repair
        ?.map(({ text }) => text)
        .join('; ')
        .slice(0, 200) ?? ''
    }`,
  );
  return outcome;
}

const sources = new Map<string, Source>();
const outcomes: Outcome[] = [];
let [unnoticed, turn] = [0, 0];
const isOpen = () => outcomes.length < sample;
if (values.count) for (const id of ids) sources.set(id, await sourceOf(id));
while (!values.count && isOpen() && ids.some((id) => sources.get(id)?.slips.length !== 0))
  for (const id of ids) {
    if (!isOpen()) break;
    const source = sources.get(id) ?? (await sourceOf(id));
    sources.set(id, source);
    const kind = SLIP_KINDS[turn++ % SLIP_KINDS.length];
    const [slip] = source.slips.splice(
      Math.max(
        source.slips.findIndex((each) => each.kind === kind),
        0,
      ),
      1,
    );
    const outcome =
      slip &&
      (await measure(source, slip).catch((error: unknown) => {
        // Such as a fault on a machine that the slip has left powered off.
        if (!(error instanceof MistakeError)) throw error;
      }));
    if (outcome) outcomes.push(outcome);
    else if (slip) unnoticed++;
  }

if (values.count) console.log(`${[...sources.values()].flatMap(({ slips }) => slips).length} slips`);
else {
  const count = (fits: (outcome: Outcome) => boolean) => outcomes.filter(fits).length;
  const tally = (field: 'verdict' | 'repair') =>
    [...new Set(outcomes.map((each) => each[field]))].map(
      (value) => `${value} ${count((each) => each[field] === value)}`,
    );
  console.log(`\n${outcomes.length} slips, and ${unnoticed} more that the labs don't notice or that can't be played`);
  console.log(`line: ${tally('verdict').join(', ')}\nrepair: ${tally('repair').join(', ')}`);
  for (const subject of ['goal', 'trial']) {
    const own = outcomes.filter((each) => each.subject === subject);
    const [cause, searching, repair] = (['toCause', 'searching', 'toRepair'] as const).map((time) =>
      median(own.map((each) => each[time])),
    );
    if (own.length > 0)
      console.log(
        `${subject} (${own.length}): median ${cause?.toFixed(1)} processor s to the cause (${searching?.toFixed(1)} without replaying the work and the solution), ${repair?.toFixed(1)} to the repair`,
      );
  }
  const named = count(({ verdict }) => verdict === 'named');
  report([
    { name: 'the line is named', unit: 'of the slips', value: named / outcomes.length, goal: NAMED_MIN, atLeast: true },
    { name: 'offered and failing', unit: 'repairs', value: count(({ repair }) => repair === 'fails'), limit: 0 },
  ]);
}
