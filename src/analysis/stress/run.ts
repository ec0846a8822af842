import { MistakeError } from '../../text/mistake';
import type { Translated } from '../../text/translated';
import type { Millis } from '../../world/time';
import { type StatusText, statusText } from '../judge/status';
import type { Baseline } from './baseline';
import { bmcAssumption } from './bmc';
import { causesOf, reviewOf, ruleCausesOf } from './causes';
import { caveatOf, withUplinkCaveat } from './caveats';
import { unprotectedDependencies } from './dependencies';
import { fenceRace } from './fence-race';
import { fencedMachines } from './fencing';
import type { Finding, SinglePoint, SinglePointOfFailure, StressSymptom } from './finding';
import { Fork, type MomentListener } from './fork';
import { perform } from './inject';
import { limitsOf } from './limits';
import { scenarioTitle, singlePointText, symptomText } from './messages';
import { REVIEW } from './review-row';
import type { Scenario } from './scenarios';
import { excuse } from './single-points';
import { SKIPS, type Skip } from './skip';
import type { StoryLine } from './story';
import { baselineSymptoms, symptomsOf } from './symptoms';

/** The result of one scenario: a cell of the matrix. */
export interface ScenarioResult extends Scenario {
  readonly title: Translated;
  /**
   * `single-point`: nothing went wrong but what the loss of a single point of failure explains. `skipped`: the fault
   * can't happen, such as a move that the constraints forbid.
   */
  readonly verdict: 'passed' | 'failed' | 'single-point' | 'skipped';
  /** Why it was skipped. */
  readonly reason?: Translated;
  /** The services that a client missed at some time. */
  readonly outages: readonly Outage[];
  /** The services that were down before the fault, about which it says nothing. */
  readonly unjudged: readonly string[];
  /** Machines. */
  readonly fenced: readonly string[];
  /** In a rehearsal: says that the fencing of a node without power relies on its BMC. */
  readonly bmcAssumption?: Translated;
  readonly findings: readonly Finding[];
  readonly singlePoints: readonly SinglePointOfFailure[];
  readonly story: readonly StoryLine[];
  /** `pcs status` at the end, unless it passed or was skipped. Null if no node ran Pacemaker then. */
  readonly status?: StatusText | null;
  readonly watchedMs: Millis;
  /** In the baseline: what the test doesn't cover in this cluster. */
  readonly limits?: readonly Translated[];
  /** In the review: the rules that were applied. */
  readonly rules?: readonly string[];
}

export interface Outage {
  readonly service: string;
  /** The total, up to the end of the scenario. */
  readonly ms: Millis;
  readonly recovered: boolean;
}

export interface RunOptions {
  readonly onMoment?: MomentListener;
  /** False leaves out causes and `pcs status`, which take experiments of their own. */
  readonly explain?: boolean;
}

type Seen = Exclude<StressSymptom, { kind: 'rule' }>;

/** Runs a scenario in a fork of the baseline. */
export async function runScenario(
  baseline: Baseline,
  scenario: Scenario,
  { onMoment, explain = true }: RunOptions = {},
): Promise<ScenarioResult> {
  const fork = new Fork(baseline, onMoment);
  const { observer } = fork;
  const { faults } = scenario;
  const outcome = await outcomeOf(fork, scenario);
  const common = {
    ...scenario,
    title: scenarioTitle(scenario),
    outages: [],
    unjudged: [],
    fenced: [],
    findings: [],
    singlePoints: [],
    story: [],
    watchedMs: fork.world.now - baseline.world.now,
  };
  if (typeof outcome === 'string') return { ...common, verdict: 'skipped', reason: SKIPS[outcome] };
  const withCaveat = (finding: Finding): Finding => {
    const dependsOn = caveatOf(baseline, finding, faults);
    return dependsOn ? { ...finding, dependsOn } : finding;
  };
  if (scenario.id === REVIEW) {
    const { rules, findings } = reviewOf(baseline);
    const broken: Finding[] = [];
    for (const finding of findings)
      broken.push({ kind: 'rule', ...finding, causes: explain ? await ruleCausesOf(finding, baseline) : [] });
    return { ...common, verdict: broken.length > 0 ? 'failed' : 'passed', findings: broken.map(withCaveat), rules };
  }

  const findings: Finding[] = [];
  for (const symptom of outcome.symptoms as Seen[]) {
    const causes = explain ? await causesOf(symptom, { world: fork.world, observer, faults }) : [];
    findings.push({ ...symptom, text: symptomText(symptom), causes });
  }
  const verdict = findings.length > 0 ? 'failed' : outcome.singlePoints.length > 0 ? 'single-point' : 'passed';
  const fenced = fencedMachines(observer);
  const assumption = bmcAssumption(baseline, faults, fenced);
  const hasRun = common.watchedMs > 0;
  return {
    ...common,
    verdict,
    outages: fork.expected
      .map((service) => ({
        service: service.id,
        ms: observer.outageMs(service),
        recovered: observer.stateOf(service).isUp,
      }))
      .filter(({ ms }) => ms > 0),
    unjudged: baseline.topology.services.flatMap((each) => (hasRun && !fork.expected.includes(each) ? each.id : [])),
    fenced,
    ...(assumption && { bmcAssumption: assumption }),
    findings: findings.map(withCaveat),
    singlePoints: outcome.singlePoints.map((point) => {
      const text = singlePointText(point);
      return { ...point, text: baseline.world.rehearsal && point.kind === 'uplink' ? withUplinkCaveat(text) : text };
    }),
    story: fork.story.lines,
    ...(explain && verdict !== 'passed' && { status: await statusText(fork.world) }),
    ...(faults.length === 0 && { limits: limitsOf(baseline) }),
  };
}

async function outcomeOf(
  fork: Fork,
  { id, faults }: Scenario,
): Promise<Skip | { symptoms: StressSymptom[]; singlePoints: SinglePoint[] }> {
  const { baseline, observer } = fork;
  const only = (symptoms: StressSymptom[]) => ({ symptoms, singlePoints: [] });
  if (faults.length === 0) return only(id === REVIEW ? [] : baselineSymptoms(observer));
  if (faults[0]?.kind === 'dependency')
    return only(unprotectedDependencies(baseline).map((each) => ({ kind: 'unprotected-dependency', ...each })));
  try {
    for (const fault of faults) {
      fork.write();
      const skip = await perform(fork, fault);
      if (skip !== null) return skip;
    }
    const { symptoms, singlePoints } = excuse(symptomsOf(fork, faults), { world: fork.world, observer, faults });
    return { symptoms: [...symptoms, ...(await fenceRace(observer, faults))], singlePoints };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return only([{ kind: 'unfinished' }]);
  }
}
