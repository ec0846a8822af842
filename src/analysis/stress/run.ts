import type { Translated } from '../../text/translated';
import type { Millis } from '../../world/time';
import { suspectsOf } from '../causes/suspects';
import { type StatusText, statusText } from '../judge/status';
import { pendingCaveat, pendingText } from '../recovery/messages';
import type { WaitKind } from '../recovery/timers';
import { reviewWithTrials } from '../review/tried-fencing';
import type { Baseline } from './baseline';
import { blindSpotIn, blindSpotsOf, earlyReturnIn } from './blind-spots';
import { bmcAssumption } from './bmc';
import { caveatOf, withUplinkCaveat } from './caveats';
import { fencedMachines } from './fencing';
import type { Finding, SinglePointOfFailure, StressSymptom } from './finding';
import type { MomentListener } from './fork';
import { errorPagesOf, limitsOf, standInServicesOf } from './limits';
import { scenarioTitle, singlePointText, symptomText } from './messages';
import { otherPhases } from './outage-range';
import { playScenario } from './play';
import { REVIEW } from './review-row';
import type { Scenario } from './scenarios';
import { SKIPS } from './skip';
import type { StoryLine } from './story';

/** The result of one scenario: a cell of the matrix. */
export interface ScenarioResult extends Scenario {
  readonly title: Translated;
  /**
   * `single-point`: nothing went wrong but what the loss of a single point of failure explains. `skipped`: the fault
   * can't happen, such as a move that the constraints forbid. `unjudged`: nothing went wrong, but a service has no client,
   * the cluster had not finished reacting, or a rehearsal's copy lacks something that the outcome depends on.
   */
  readonly verdict: 'passed' | 'failed' | 'single-point' | 'skipped' | 'unjudged';
  /** Why it was skipped or not judged. */
  readonly reason?: Translated;
  /** What the cluster was still waiting for at the end. */
  readonly pending?: WaitKind;
  /** The services that a client missed at some time. */
  readonly outages: readonly Outage[];
  /** The services that were down before the fault, about which it says nothing. */
  readonly unjudged: readonly string[];
  /** Machines. */
  readonly fenced: readonly string[];
  /** In a rehearsal: says that the fencing of a node without power relies on its BMC. */
  readonly bmcAssumption?: Translated;
  /** The machines that stayed down until the test switched them on, as an administrator would have had to. */
  readonly switchedOn?: readonly string[];
  readonly findings: readonly Finding[];
  readonly singlePoints: readonly SinglePointOfFailure[];
  readonly story: readonly StoryLine[];
  /** `pcs status` at the end, unless it passed or was skipped. Null if no node ran Pacemaker then. */
  readonly status?: StatusText | null;
  readonly watchedMs: Millis;
  /** In the baseline: what the test doesn't cover in this cluster. */
  readonly limits?: readonly Translated[];
  /** In the baseline: the addresses at which a web server has only an error page, each with its status. */
  readonly errorPages?: readonly string[];
  /** In the baseline: the services without a client, and what the simulation lacks that could change a verdict. A scenario may add its own. */
  readonly blindSpots?: readonly Translated[];
  /** In the baseline of a rehearsal: the services that no client could use, because stand-ins play them. */
  readonly standIns?: readonly string[];
  /** In the review: the rules that were applied. */
  readonly rules?: readonly string[];
}

export interface Outage {
  readonly service: string;
  /** The total, up to the end of the scenario. */
  readonly ms: Millis;
  /** The least and the most over the phases of monitors and the fence delays that were tried. */
  readonly bestMs: Millis;
  readonly worstMs: Millis;
  readonly recovered: boolean;
}

export interface RunOptions {
  readonly onMoment?: MomentListener;
  /** False leaves out the suspects, the ranges of outages and `pcs status`, which take experiments of their own. */
  readonly explain?: boolean;
}

/** The symptoms that more time could have ended. */
const MAY_END: readonly StressSymptom['kind'][] = [
  'not-fenced',
  'not-recovered',
  'not-rejoined',
  'not-taken-over',
  'unreachable',
];

type Seen = Exclude<StressSymptom, { kind: 'rule' }>;

/** Runs a scenario in a fork of the baseline. The causes of its findings are suspects, until `attribute` has tried them. */
export async function runScenario(
  baseline: Baseline,
  scenario: Scenario,
  { onMoment, explain = true }: RunOptions = {},
): Promise<ScenarioResult> {
  const { fork, ...outcome } = await playScenario(baseline, scenario, onMoment);
  const { observer } = fork;
  const { faults } = scenario;
  const run = { world: fork.world, observer, faults, pending: fork.pending };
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
  // This fault can happen to the cluster. It is the test that could not cause it.
  if (outcome.skip === 'no-filter')
    return { ...common, verdict: 'unjudged', reason: SKIPS[outcome.skip], blindSpots: [SKIPS[outcome.skip]] };
  if (outcome.skip) return { ...common, verdict: 'skipped', reason: SKIPS[outcome.skip] };
  const isOutage = outcome.symptoms.length > 0 && outcome.symptoms.every(({ kind }) => kind === 'not-recovered');
  const earlyReturn = isOutage && earlyReturnIn(observer, scenario);
  if (earlyReturn)
    return { ...common, verdict: 'unjudged', reason: earlyReturn, blindSpots: [earlyReturn], story: fork.story.lines };
  const review = scenario.id === REVIEW ? await reviewWithTrials(baseline.world) : undefined;
  // A rule's commands are shown only once they are proved, as those of its cause.
  const seen =
    review?.findings.map(({ commands: _, ...finding }) => ({ ...finding, kind: 'rule' as const })) ??
    (outcome.symptoms as Seen[]).map((symptom) => ({ ...symptom, text: symptomText(symptom) }));
  const findings: Finding[] = [];
  for (const symptom of seen) {
    const causes = explain ? await suspectsOf(symptom, run) : [];
    const wait = MAY_END.includes(symptom.kind) ? fork.pending : undefined;
    const dependsOn = caveatOf(symptom, run) ?? (wait && pendingCaveat(wait));
    findings.push({ ...symptom, causes, ...(dependsOn && { dependsOn }) });
  }
  const verdict = findings.length > 0 ? 'failed' : outcome.singlePoints.length > 0 ? 'single-point' : 'passed';
  const blindSpot =
    verdict === 'passed' && (fork.pending ? pendingText(fork.pending) : await blindSpotIn(observer, scenario));
  const judgement = blindSpot ? ({ verdict: 'unjudged', reason: blindSpot } as const) : ({ verdict } as const);
  if (review) return { ...common, ...judgement, findings, rules: review.rules };
  const assumption = bmcAssumption(run);
  const phases = explain ? await otherPhases(fork, scenario) : [];
  const hasRun = common.watchedMs > 0;
  return {
    ...common,
    ...judgement,
    outages: fork.expected
      .map((service) => {
        const ms = observer.outageMs(service);
        const all = [ms, ...phases.map((other) => other.observer.outageMs(service))];
        const recovered = observer.stateOf(service).isUp;
        return { service: service.id, ms, bestMs: Math.min(...all), worstMs: Math.max(...all), recovered };
      })
      .filter(({ ms }) => ms > 0),
    unjudged: baseline.topology.services.flatMap((each) => (hasRun && !fork.expected.includes(each) ? each.id : [])),
    fenced: fencedMachines(observer),
    ...(fork.pending && { pending: fork.pending.kind }),
    ...(fork.switchedOn.length > 0 && { switchedOn: fork.switchedOn }),
    ...(assumption && { bmcAssumption: assumption }),
    findings,
    singlePoints: outcome.singlePoints.map((point) => {
      const text = singlePointText(point);
      return { ...point, text: baseline.world.rehearsal && point.kind === 'uplink' ? withUplinkCaveat(text) : text };
    }),
    story: fork.story.lines,
    ...(explain && verdict !== 'passed' && { status: await statusText(fork.world) }),
    ...(faults.length === 0 && { limits: limitsOf(baseline), errorPages: errorPagesOf(baseline) }),
    ...(faults.length === 0 && { blindSpots: await blindSpotsOf(baseline) }),
    ...(faults.length === 0 && baseline.world.rehearsal && { standIns: standInServicesOf(baseline) }),
  };
}

/** Why a scenario without findings must not pass a lab's check. A lab on a rehearsal is about the copy, whatever that lacks. */
export function openQuestionOf(result: ScenarioResult, { world }: Baseline): Translated | undefined {
  const counts = result.pending !== undefined || !world.rehearsal;
  return counts && result.verdict === 'unjudged' ? result.reason : undefined;
}
