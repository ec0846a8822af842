import { worldFacts } from '../../../analysis/facts/world-facts';
import { entryOf } from '../../../kernel/records';
import { compilePredicate, holds, PredicateError } from '../../../lab/expressions/predicate';
import { inBoth } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Step } from '../script-text';
import type { Claim } from './claim';
import { clusterClaims } from './cluster-claims';
import { proposeGuards } from './guards';
import { fileClaims, machineClaims } from './machine-claims';
import { sandboxMessages } from './messages';
import type { Proposal } from './proposal';
import { afterIdling, runStep } from './recording-to-script';
import { proposeSpareDisks } from './spare-disks';

/** Enough simulated time for a cluster to act on a command. */
const SETTLE_MS = 60_000;

/** Proposes goals from the changes since the start. If the current world has none, uses the end of the solution. */
export async function propose(start: World, present: World, steps: readonly Step[]): Promise<Proposal[]> {
  const worldsAfterStep: World[] = [];
  let world = start;
  for (const step of steps) {
    ({ world } = await runStep(world, step));
    worldsAfterStep.push(await afterIdling(world, SETTLE_MS));
  }
  const typed = steps.map(({ command }) => command).join('\n');
  // Compare against an untouched world, so that changes that happen on their own are not proposed.
  const idle = await afterIdling(start, SETTLE_MS);
  const settled = await afterIdling(present, SETTLE_MS);
  const seen = newClaims(idle, settled, typed);
  const end = seen.claims.length > 0 ? settled : (worldsAfterStep.at(-1) ?? idle);
  const { claims, settling } = end === settled ? seen : newClaims(idle, end, typed);
  const goals = new Map<string, Claim[]>();
  for (const claim of claims) goals.set(claim.text.en, [...(goals.get(claim.text.en) ?? []), claim]);
  const proposals = coverEveryStep([...goals.values()].map((alike) => proposalOf(alike, worldsAfterStep, settling)));
  return proposals.length > 0
    ? [...proposals, ...(await proposeGuards(idle, end, typed)), ...(await proposeSpareDisks(idle, end, typed))]
    : [];
}

/** A claim that can't be compiled is never true, so it doesn't cost the others. */
function testOf({ holds: source }: Claim): (world: World) => boolean {
  try {
    const predicate = compilePredicate(source);
    return (world) => holds(predicate, worldFacts(world), world);
  } catch (error) {
    if (!(error instanceof PredicateError)) throw error;
    return () => false;
  }
}

function newClaims(start: World, end: World, typed: string): { claims: Claim[]; settling: string | null } {
  const members = Object.values(end.machines).filter(({ pacemaker }) => pacemaker);
  const witness = (members.find(({ name }) => entryOf(start.machines, name)?.pacemaker) ?? members[0])?.name;
  const runs = (name: string) => [start, end].every(({ machines }) => entryOf(machines, name)?.power === 'running');
  const claimsIn = (world: World) => [
    // For a machine that was powered on or off, keep only the claim about its power.
    ...Object.values(world.machines).flatMap((each) =>
      machineClaims(world, each).slice(0, runs(each.name) ? undefined : 1),
    ),
    ...(witness === undefined ? [] : clusterClaims(world, witness, start, typed)),
  ];
  const [before, after] = [claimsIn(start), claimsIn(end)];
  const old = new Set(before.map((claim) => claim.holds));
  const staying = new Set(after.map(({ machine, name }) => `${machine} ${name}`));
  const ended = before.flatMap(({ opposite, ...claim }) =>
    opposite && !staying.has(`${claim.machine} ${claim.name}`)
      ? {
          ...claim,
          name: `not ${claim.name}`,
          holds: `!(${claim.holds})`,
          command: claim.command && `! ${claim.command}`,
          text: opposite,
          repair: undefined,
        }
      : [],
  );
  const files = Object.values(end.machines).flatMap((machine) => {
    const was = start.machines[machine.name];
    return was && runs(machine.name) ? fileClaims(was, machine, typed) : [];
  });
  const existing = new Set(before.map(({ name }) => name));
  const comesTrue = (outcome = '') => !existing.has(outcome) && after.some(({ name }) => name === outcome);
  const begun = after
    .filter((claim) => !old.has(claim.holds))
    .map(({ discreet, ...claim }) =>
      discreet && existing.has(discreet.subject)
        ? {
            ...claim,
            name: discreet.name,
            text: discreet.text,
            minor: comesTrue(discreet.outcome),
            // Typing the step again corrects a setting, but leaves a stray entry.
            repair: claim.repair?.slip && claim.repair,
          }
        : claim,
    );
  const distinct = new Map([...begun, ...ended, ...files].map((claim) => [claim.holds, claim]));
  const claims = [...distinct.values()].filter((claim) => {
    const isTrueIn = testOf(claim);
    return isTrueIn(end) && !isTrueIn(start);
  });
  const booted = Object.values(end.machines).some(({ name, boot }) => boot !== entryOf(start.machines, name)?.boot);
  const waits = [
    witness && '!idle',
    booted &&
      `machines.exists(m, machines[m].booting || double(now) - double(machines[m].bootedAt) < ${SETTLE_MS / 1000}.0)`,
  ];
  return { claims, settling: waits.filter(Boolean).join(' || ') || null };
}

function proposalOf(alike: readonly Claim[], worldsAfterStep: readonly World[], settling: string | null): Proposal {
  const { name, text, minor } = alike[0] as Claim;
  const on = (machines: string) => (machines === '' ? text : inBoth((language) => `${machines}: ${text[language]}`));
  const checks = alike.map((claim) => {
    const isTrueIn = testOf(claim);
    const step = worldsAfterStep.findLastIndex((moment) => !isTrueIn(moment)) + 1;
    const { machine } = claim;
    const otherwise = inBoth((language) => sandboxMessages[language].notYet(machine));
    const succeeds = claim.command && `${machine}# ${claim.command}`;
    return {
      holds: claim.holds,
      succeeds,
      otherwise,
      repair: claim.repair,
      step: step < worldsAfterStep.length ? step : null,
    };
  });
  return {
    name,
    text: on(alike.flatMap(({ machine }) => machine ?? []).join(', ')),
    recommended: !minor,
    settling,
    checks,
  };
}

const stepOf = ({ checks }: Proposal) => checks[0]?.step ?? Number.MAX_SAFE_INTEGER;

/** Sorts the proposals in solution order. If a step has only side effects, the first one is recommended. */
function coverEveryStep(proposals: readonly Proposal[]): Proposal[] {
  const covered = new Set(
    proposals.flatMap(({ recommended, checks }) => (recommended ? checks.map(({ step }) => step) : [])),
  );
  return proposals
    .toSorted((one, other) => stepOf(one) - stepOf(other))
    .map((proposal) => {
      if (proposal.checks.every(({ step }) => step === null || covered.has(step))) return proposal;
      for (const { step } of proposal.checks) covered.add(step);
      return { ...proposal, recommended: true };
    });
}

/** The world once the cluster has acted on a solution. */
export async function solvedBy(steps: readonly Step[], start: World): Promise<World> {
  let world = start;
  for (const step of steps) ({ world } = await runStep(world, step));
  return afterIdling(world, SETTLE_MS);
}
