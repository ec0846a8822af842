import { entryOf } from '../../../kernel/records';
import type { Outcome } from '../../../shell/tty';
import type { World } from '../../../world/world';
import type { KindNote } from '../erratum';
import { mayBeUnsafe } from '../unsafe-lines';
import { ADDRESSES } from './addresses';
import { Attempt, type Recognisers } from './attempt';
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
  ...LVM,
  ...ADDRESSES,
  ...RESOURCES,
  ...EXPORTS,
  ...QUORUM,
  ...SYSTEM,
  ...SHELL,
};

/** The first kind of mistake that a line shows, whatever names it uses. */
export async function findKind(outcome: Outcome, world: World): Promise<KindNote | null> {
  const machine = entryOf(world.machines, outcome.machine);
  if (!machine || (outcome.status === 0 && !mayBeUnsafe(outcome.line))) return null;

  const attempt = new Attempt(outcome, world, machine);
  for (const id of Object.keys(RECOGNISERS) as KindId[]) {
    const finding = await RECOGNISERS[id](attempt);
    if (!finding) continue;

    // A rewrite that missed the line's spelling would only repeat the mistake.
    const fix = finding.fix && finding.fix !== outcome.line ? [{ machine: machine.name, command: finding.fix }] : [];
    return { id, ...KINDS[id], subjects: finding.subjects, fix };
  }
  return null;
}
