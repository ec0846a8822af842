import { entryOf } from '../../../kernel/records';
import { respell } from '../../../programs/cluster/pcs/profile/respell';
import type { Outcome } from '../../../shell/tty';
import { Simulation } from '../../../simulation/simulation';
import type { World } from '../../../world/world';
import type { KindNote } from '../erratum';
import { mayBeUnsafe } from '../unsafe-lines';
import { ADDRESSES } from './addresses';
import { Attempt, type Finding, type Recognisers } from './attempt';
import { DRBD } from './drbd';
import { EXPORTS } from './exports';
import { LVM } from './lvm';
import { NAMES } from './names';
import { PACKAGES } from './packages';
import { PCS_SYNTAX } from './pcs-syntax';
import { QUORUM } from './quorum';
import { RESOURCES } from './resources';
import { SHELL } from './shell';
import { SYSTEM } from './system';
import { KINDS, type KindId } from './texts';

const RECOGNISERS: Required<Recognisers> = {
  ...PACKAGES,
  ...PCS_SYNTAX,
  ...NAMES,
  ...DRBD,
  ...ADDRESSES,
  ...RESOURCES,
  ...EXPORTS,
  ...LVM,
  ...QUORUM,
  ...SYSTEM,
  ...SHELL,
};

/** Commands that need neither the student's working directory nor an answer, and so can be tried in a fork. */
const SELF_CONTAINED = /^(pcs|vgcreate|lvcreate) (?!(.* )?(auth|-f)\b)/;
const TRIAL_LIMIT_MS = 180_000;

async function recognise(outcome: Outcome, world: World): Promise<(Finding & { id: KindId }) | undefined> {
  const machine = entryOf(world.machines, outcome.machine);
  if (!machine || (outcome.status === 0 && !mayBeUnsafe(outcome.line))) return;

  const attempt = new Attempt(outcome, world, machine);
  for (const id of Object.keys(RECOGNISERS) as KindId[]) {
    const finding = await RECOGNISERS[id](attempt);
    if (finding) return { id, ...finding };
  }
}

/** A correction must work, or fail for a second mistake that gets a note of its own. */
async function helps(fix: string, kind: KindId, { line, machine }: Outcome, world: World): Promise<boolean> {
  if (fix === line) return false;
  if (!SELF_CONTAINED.test(fix) || entryOf(world.machines, machine)?.power !== 'running') return true;

  const fork = Simulation.ofFork(world).writingThrough();
  const { status, stdout, stderr } = await fork.command(machine, fix, { limit: TRIAL_LIMIT_MS });
  if (status === 0) return true;

  const next = await recognise({ line: fix, machine, status, output: stdout + stderr }, fork.world);
  return next !== undefined && next.id !== kind;
}

/** The first kind of mistake that a line shows, whatever names it uses. */
export async function findKind(outcome: Outcome, world: World): Promise<KindNote | null> {
  const finding = await recognise(outcome, world);
  if (!finding) return null;

  const { id, subjects, fix } = finding;
  const isOffered = fix && (await helps(await respell(fix, world.tools), id, outcome, world));
  return { id, ...KINDS[id], subjects, fix: isOffered ? [{ machine: outcome.machine, command: fix }] : [] };
}
