/** The trial `noWorse`: the cluster is compared with the one that the lab had before its faults. */

import { type ReviewFinding, reviewCluster } from '../../analysis/review';
import { reviewWithTrials } from '../../analysis/review/tried-fencing';
import { type BaselineOptions, baselineOf } from '../../analysis/stress/baseline';
import { type Regression, regressions } from '../../analysis/stress/compare';
import { runScenario } from '../../analysis/stress/run';
import { type Scenario, scenariosOf } from '../../analysis/stress/scenarios';
import { MistakeError } from '../../text/mistake';
import { joined } from '../../text/translated';
import type { World } from '../../world/world';
import type { Trial } from '../format/model';
import { type SetupStages, setupStagesOf } from '../worlds/lab-world';
import { afterCommands } from './conditional-commands';
import type { Comparison } from './failure';
import { harmfulReboot } from './harmful-reboot';
import { guardedDataLoss } from './kept/guarded-data';
import { recordScenario } from './stress-check';
import { costlyCrashes } from './weaknesses/crashes';
import { imitations } from './weaknesses/imitations';
import { openAccess } from './weaknesses/open-access';
import { addedSince } from './weaknesses/weakness';

type NoWorse = NonNullable<Trial['noWorse']>;
type Worsening = Pick<Regression, 'text' | 'result'> & { readonly scenario?: Scenario };

const FINDINGS_MAX = 4;

const HELPED = {
  ko: '다른 원인을 대신 고친 복사본에서 확인했습니다.',
  en: 'This was tested in a copy with the other causes repaired for you.',
};
const WEAKENED = { ko: '수리하면서 새로 생긴 약점이 있습니다.', en: 'Your repair has added a weakness.' };
const HIDDEN = {
  ko: '테스트는 모두 전처럼 견뎠지만, 정상일 때는 없던 약점이 설정에 남아 있습니다. 어디인지는 힌트에서 볼 수 있습니다.',
  en: "Every test went as well as before, but the configuration still has a weakness that the healthy cluster didn't have. A hint shows where.",
};

/** No scenario shows these. */
const shortcutsIn = (world: World) => [...openAccess(world), ...imitations(world)];

/** Unless `explains`, it stops at the first thing that is worse, and the detail may give a cause away. */
export async function compareWithHealthy(noWorse: NoWorse, present: World, explains: boolean): Promise<Comparison> {
  const { lab, after } = noWorse;
  const stages = await setupStagesOf(lab(), present);
  const loss = await guardedDataLoss(lab(), present, async () => stages);
  if (loss) return { isWorse: true, detail: loss, moments: [present] };

  const [healthy] = stages;
  const [shortcut] = addedSince(healthy, shortcutsIn(healthy), present, shortcutsIn(present));
  if (shortcut) return { isWorse: true, detail: joined(WEAKENED, shortcut.text), moments: [present] };

  let world = present;
  try {
    if (await firstRegression(healthy, present, noWorse)) world = await afterCommands(after, present);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return { isWorse: true, detail: error.mistake.message, moments: [present] };
  }
  const first = await firstRegression(healthy, world, noWorse);
  const told =
    first && !explains ? { detail: first.text } : await (first ? explanation(stages, world, noWorse) : tried(world));
  const detail = world === present ? told.detail : joined(told.detail, HELPED);
  return { isWorse: first !== undefined, moments: [present], ...told, detail };
}

const optionsOf = ({ isStrict }: NoWorse): BaselineOptions => ({ disksOnly: !isStrict });

/** A strict comparison also asks how many nodes can take over after a crash. */
async function* worsenings(healthy: World, world: World, noWorse: NoWorse, review = true): AsyncGenerator<Worsening> {
  yield* regressions(healthy, world, { ...optionsOf(noWorse), review });
  const found = noWorse.isStrict ? await costlyCrashes(await baselineOf(world)) : [];
  if (found.length > 0) yield* addedSince(healthy, await costlyCrashes(await baselineOf(healthy)), world, found);
}

const firsts = new WeakMap<
  World,
  { readonly healthy: World; readonly isStrict: boolean; readonly first: Promise<Worsening | undefined> }
>();

/** Cached, because the trials of one test ask about the same world. */
function firstRegression(healthy: World, world: World, noWorse: NoWorse): Promise<Worsening | undefined> {
  const { isStrict } = noWorse;
  const known = firsts.get(world);
  if (known?.healthy === healthy && known.isStrict === isStrict) return known.first;
  const first = worsenings(healthy, world, noWorse)
    .next()
    .then(({ done, value }) => (done ? undefined : value));
  firsts.set(world, { healthy, isStrict, first });
  return first;
}

type Told = Pick<Comparison, 'detail' | 'scenario' | 'scenarioKind'> & Partial<Pick<Comparison, 'moments'>>;

async function tried(world: World): Promise<Told> {
  const baseline = await baselineOf(world);
  const scenarios = scenariosOf(baseline, { review: false }).length;
  const rules = reviewCluster(baseline.world).rules.length;
  return {
    detail: {
      ko: `테스트 ${scenarios}개와 규칙 ${rules}개로 확인한 결과, 정상일 때보다 나빠진 것이 없습니다.`,
      en: `${scenarios} tests and ${rules} rules found nothing worse than in the healthy cluster.`,
    },
  };
}

/** A weakness that the student added is named. Of one that the lab planted, only a symptom is told. */
async function explanation(stages: SetupStages, world: World, noWorse: NoWorse): Promise<Told> {
  const options = optionsOf(noWorse);
  const baseline = await baselineOf(world, options);
  const own = (await newFindings(baseline.world, stages)).slice(0, FINDINGS_MAX);
  const reasons = new Map(own.map(({ rule, reason }) => [rule, reason]));
  if (own.length > 0) {
    const detail = joined(WEAKENED, ...own.map(({ text }) => text), ...reasons.values());
    const machines = own.flatMap((finding) => finding.machines ?? []);
    return { detail, ...(await harmfulReboot(machines, baseline.world, stages[0])) };
  }
  for await (const { text, result, scenario = result } of worsenings(stages[0], world, noWorse, false)) {
    const scenarioKind = scenario?.faults.at(-1)?.kind;
    if (!scenario || result?.verdict === 'skipped') return { detail: text, scenarioKind };
    if (scenario.faults[0]?.kind === 'dependency') {
      // Its finding is the cause itself.
      const atStart = await runScenario(await baselineOf(stages.at(-1) as World, options), scenario, {
        explain: false,
      });
      if (atStart.findings.length > 0) continue;
    }
    const { title, moments } = await recordScenario(baseline, scenario);
    return { detail: text, scenario: title, scenarioKind, moments };
  }
  return { detail: HIDDEN };
}

/** What the review finds in a world and in none of the earlier ones, or there for fewer resources or machines. */
export async function newFindings(world: World, earlier: readonly World[]): Promise<ReviewFinding[]> {
  const { findings } = await reviewWithTrials(world);
  if (findings.length === 0) return [];

  const known: ReviewFinding[] = [];
  for (const each of earlier) known.push(...(await reviewWithTrials(each)).findings);
  return findings.filter(({ key, resources = [], machines = [] }) => {
    const same = known.filter((other) => other.key === key);
    const subjects = same.flatMap((other) => [...(other.resources ?? []), ...(other.machines ?? [])]);
    return same.length === 0 || [...resources, ...machines].some((subject) => !subjects.includes(subject));
  });
}
