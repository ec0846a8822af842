import { compilePredicate, holds } from '../../../lab/expressions/predicate';
import { viewOf } from '../../../lab/facts/view';
import type { Translated } from '../../../lab/format/schema';
import type { World } from '../../../world/world';
import type { Step } from '../script-text';
import type { Claim } from './claim';
import { clusterClaims } from './cluster-claims';
import { fileClaims, machineClaims } from './machine-claims';
import { later, perform } from './rehearsal';

/** A goal that isn't met at the start, and is now. */
export interface Proposal {
  readonly name: string;
  readonly text: Translated;
  /** It is probably what the author was after, and no side effect. */
  readonly advised: boolean;
  /** CEL: while it may still come true by itself. */
  readonly settling: string | null;
  readonly checks: readonly {
    readonly holds: string;
    readonly otherwise: Translated;
    /** The step of the solution from which on it holds; null: the solution doesn't bring it about. */
    readonly step: number | null;
  }[];
}

/** In so long a cluster has done what a step asks of it. */
const SETTLE_MS = 60_000;

/** Reads what has changed since the start: in the present world, or where nothing has, at the end of the solution. */
export async function propose(start: World, present: World, steps: readonly Step[]): Promise<Proposal[]> {
  const moments: World[] = [];
  let world = start;
  for (const step of steps) {
    ({ world } = await perform(world, step));
    moments.push(await later(world, SETTLE_MS));
  }
  const typed = steps.map(({ command }) => command).join('\n');
  // What comes by itself is nobody's merit.
  const idle = await later(start, SETTLE_MS);
  const seen = news(idle, await later(present, SETTLE_MS), typed);
  const { claims, settling } = seen.claims.length > 0 ? seen : news(idle, moments.at(-1) ?? idle, typed);
  const goals = new Map<string, Claim[]>();
  for (const claim of claims) goals.set(claim.text.en, [...(goals.get(claim.text.en) ?? []), claim]);
  return withEachStep([...goals.values()].map((alike) => proposalOf(alike, moments, settling)));
}

function testOf({ holds: source }: Claim): (world: World) => boolean {
  const predicate = compilePredicate(source);
  return (world) => holds(predicate, viewOf(world), world);
}

function news(start: World, end: World, typed: string): { claims: Claim[]; settling: string | null } {
  const members = Object.values(end.machines).filter(({ pacemaker }) => pacemaker);
  const witness = (members.find(({ name }) => start.machines[name]?.pacemaker) ?? members[0])?.name;
  const runs = (name: string) => [start, end].every(({ machines }) => machines[name]?.power === 'running');
  const claimsIn = (world: World) => [
    // Of a machine that came or went, that is all there is to say.
    ...Object.values(world.machines).flatMap((each) =>
      machineClaims(world, each).slice(0, runs(each.name) ? undefined : 1),
    ),
    ...(witness === undefined ? [] : clusterClaims(world, witness)),
  ];
  const [before, after] = [claimsIn(start), claimsIn(end)];
  const old = new Set(before.map((claim) => claim.holds));
  const staying = new Set(after.map(({ machine, name }) => `${machine} ${name}`));
  const ended = before.flatMap(({ opposite, ...claim }) =>
    opposite && !staying.has(`${claim.machine} ${claim.name}`)
      ? { ...claim, name: `not ${claim.name}`, holds: `!(${claim.holds})`, text: opposite }
      : [],
  );
  const files = Object.values(end.machines).flatMap((machine) => {
    const was = start.machines[machine.name];
    return was && runs(machine.name) ? fileClaims(was, machine, typed) : [];
  });
  const claims = [...after.filter((claim) => !old.has(claim.holds)), ...ended, ...files].filter((claim) => {
    const isSo = testOf(claim);
    return isSo(end) && !isSo(start);
  });
  const booted = Object.values(end.machines).some(({ name, boot }) => boot !== start.machines[name]?.boot);
  const waits = [
    witness && '!idle',
    booted &&
      `machines.exists(m, machines[m].booting || double(now) - double(machines[m].bootedAt) < ${SETTLE_MS / 1000}.0)`,
  ];
  return { claims, settling: waits.filter(Boolean).join(' || ') || null };
}

function proposalOf(alike: readonly Claim[], moments: readonly World[], settling: string | null): Proposal {
  const { name, text, minor } = alike[0] as Claim;
  const on = (machines: string) =>
    machines === '' ? text : { ko: `${machines}: ${text.ko}`, en: `${machines}: ${text.en}` };
  const checks = alike.map((claim) => {
    const isSo = testOf(claim);
    const step = moments.findLastIndex((moment) => !isSo(moment)) + 1;
    const { machine } = claim;
    const otherwise = {
      ko: `${machine ?? '클러스터'}에서 아직 확인되지 않습니다.`,
      en: `That isn't so yet ${machine ? `on ${machine}` : 'in the cluster'}.`,
    };
    return { holds: claim.holds, otherwise, step: step < moments.length ? step : null };
  });
  return {
    name,
    text: on(alike.flatMap(({ machine }) => machine ?? []).join(', ')),
    advised: !minor,
    settling,
    checks,
  };
}

const stepOf = ({ checks }: Proposal) => checks[0]?.step ?? Number.MAX_SAFE_INTEGER;

/** In the order of the solution. Where a step has only side effects, the first of them is what it was for. */
function withEachStep(proposals: readonly Proposal[]): Proposal[] {
  const noticed = new Set(proposals.flatMap(({ advised, checks }) => (advised ? checks.map(({ step }) => step) : [])));
  return proposals
    .toSorted((one, other) => stepOf(one) - stepOf(other))
    .map((proposal) => {
      if (proposal.checks.every(({ step }) => step === null || noticed.has(step))) return proposal;
      for (const { step } of proposal.checks) noticed.add(step);
      return { ...proposal, advised: true };
    });
}
