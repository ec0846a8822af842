/** Turns the harmful schedules of one kind into findings. Those that one cure removes are one finding. */
import { commandsOf } from '../analysis/causes/cure';
import { suspectsOf } from '../analysis/causes/suspects';
import { weaknessesOf } from '../analysis/causes/weaknesses';
import type { Cause } from '../analysis/diagnosis/cause';
import { distinctBy } from '../analysis/review/rule';
import type { StressSymptom } from '../analysis/stress/finding';
import type { Millis } from '../world/time';
import { type Cluster, findCure, harmlessSchedules } from './cure';
import { unexcused } from './excuses';
import type { Explorer } from './explorer';
import type { Lead, SearchFinding } from './finding';
import type { Harm } from './harm';
import { harmText, pairTitle, STAND_INS, whenText } from './messages';
import { replay } from './replay';
import { pairKey, scheduleOf } from './schedule';
import { doesHarm, shrink, windowOf } from './shrink';
import { timingSuspects } from './suspects';

/** Each takes as long as a few hundred schedules. The last one lists all that remain. */
const FINDINGS_MAX = 3;

export interface Subject extends Cluster {
  /** The time of the world that was given, before it settled. */
  readonly since: Millis;
}

/** What a finding stands for. */
interface Evidence {
  /** Its own comes first. */
  readonly leads: readonly [Lead, ...Lead[]];
  /** Identifies the cure that helps only at some moments, if it has one. */
  readonly suspectKey?: string;
}

/** A lead is a fault or a pair of actions, with a moment at which it did this kind of harm. */
export async function explain(
  subject: Subject,
  kind: Harm['kind'],
  leads: readonly Lead[],
  findsCures: boolean,
): Promise<SearchFinding[]> {
  const findings = new Map<SearchFinding, Evidence>();
  const waiting = [...leads];
  for (let lead = waiting.shift(); lead; lead = waiting.shift()) {
    const shortest = await shrink(subject.explorer, lead, kind);
    const isNew = shortest && ![...findings.values()].some((each) => pairKey(each.leads[0]) === pairKey(shortest));
    const found = isNew && (await examine(subject, shortest, kind, findsCures));
    if (!found) continue;
    const others: Lead[] = [];
    for (const other of waiting.splice(0)) {
      // A lead that outlasts the cure has another cause. Without a cure, a different second action is the only hint.
      const isSeparate =
        findsCures &&
        findings.size + 1 < FINDINGS_MAX &&
        (found.cured ? await doesHarm(found.cured, other, kind) : other.second?.kind !== lead.second?.kind);
      if (isSeparate) waiting.push(other);
      else if (await doesHarm(subject.explorer, other, kind)) others.push(other);
    }
    // A cure that also removes an earlier finding is nearer to the root of both.
    const { finding, cured, suspectKey } = found;
    for (const [earlier, its] of findings)
      if (cured && (finding.cause ? await curesAll(cured, its.leads, earlier) : suspectKey === its.suspectKey)) {
        findings.delete(earlier);
        others.push(...its.leads);
      }
    findings.set({ ...finding, others: otherTitles(shortest, others) }, { leads: [shortest, ...others], suspectKey });
  }
  return [...findings.keys()];
}

/** Leaves out the pairs in which one fault does the harm alone. */
function otherTitles(lead: Lead, others: readonly Lead[]): SearchFinding['others'] {
  const enough = new Set([lead, ...others].flatMap(({ first, second }) => (second ? [] : JSON.stringify(first))));
  const shortest = others.filter(
    ({ first, second }) => !second || ![first, second].some((action) => enough.has(JSON.stringify(action))),
  );
  return distinctBy([lead, ...shortest], pairKey)
    .slice(1)
    .map(pairTitle);
}

/** A cure may only have moved a window, so the finding's own pair is tried at every moment. */
async function curesAll(cured: Explorer, leads: readonly Lead[], { harm, window }: SearchFinding): Promise<boolean> {
  for (const lead of leads) if (await doesHarm(cured, lead, harm.kind)) return false;
  return (await harmlessSchedules(cured, leads[0] as Lead, harm, window)).isAll;
}

async function examine(subject: Subject, found: Lead, kind: Harm['kind'], findsCures: boolean) {
  const { baseline, explorer, since } = subject;
  const window = found.second && (await windowOf(explorer, found, kind));
  // The middle of the window is the moment most likely to do the same on a real cluster.
  const middle = window?.toMs ? { ...found, atMs: Math.round((window.fromMs + window.toMs) / 200) * 100 } : found;
  const lead = (await doesHarm(explorer, middle, kind)) ? middle : found;
  const schedule = scheduleOf(lead, lead.atMs);
  const { outcome, world, observer, story, transcript } = await replay(baseline, schedule, since);
  const harm = outcome && (await unexcused(explorer.baseline, lead, outcome)).find((each) => each.kind === kind);
  if (!harm) return undefined;
  const diagnosed = findsCures ? await suspectsOf(symptomOf(harm), { world, observer, faults: [] }) : [];
  const timing = findsCures ? timingSuspects(baseline.world, harm) : [];
  const suspects = findsCures ? [...weaknessesOf(baseline), ...timing, ...diagnosed] : [];
  const cure = await findCure(subject, lead, harm, suspects, window);
  const finding: Omit<SearchFinding, 'others'> = {
    harm,
    text: harmText(harm),
    schedule,
    title: pairTitle(lead),
    window,
    when: whenText(lead, window),
    cause: cure?.cause,
    suspect: cure?.suspect,
    // Advice is unproved, so it leaves out the general weaknesses, which nothing links to this harm.
    advice: cure ? undefined : adviceOf([...diagnosed, ...timing]),
    dependsOn: baseline.world.rehearsal && STAND_INS,
    story,
    transcript,
  };
  return { finding, cured: cure?.cured, suspectKey: cure?.suspectKey };
}

/** A cure that needs other hardware can't be tried. One that was tried has failed, and is no advice. */
function adviceOf(diagnosed: readonly Cause[]): SearchFinding['advice'] {
  const { text, cure } = diagnosed.find((each) => each.cure && commandsOf(each).length === 0) ?? {};
  return text && cure && { ko: `${text.ko} ${cure.ko}`, en: `${text.en} ${cure.en}` };
}

/** The nearest symptom of the stress test, whose suspects are then tried too. */
function symptomOf(harm: Harm): StressSymptom {
  if (harm.kind === 'lost-writes') return harm;
  if (harm.kind === 'stays-down') return { kind: 'not-recovered', service: harm.service };
  return harm.kind === 'no-node-left' ? { kind: 'fence-race', machines: [] } : { ...harm, kind: 'active-twice' };
}
