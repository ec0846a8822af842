import { suppress } from '../../../kernel/expected-errors';
import { ClassError, type Member } from '../../live/protocol';
import { endOf, type Sitting } from '../../sittings/sitting';
import type { SittingStore } from './sitting-store';

/**
 * Notes a member in the sittings that others have running in the same browser, since practice is open under this name.
 * If the disk is full, the next report tries again.
 */
export function noteOtherName(sittings: SittingStore, { id, name }: Member, browser: string | undefined): void {
  const now = sittings.now();
  const lacksNote = (sitting: Sitting) =>
    sitting.student !== id &&
    !endOf(sitting, now) &&
    !sitting.otherNames?.includes(name) &&
    sitting.branches.some((branch) => branch.browser === browser);
  if (!browser || !sittings.all().some(lacksNote)) return;

  sittings.flush();
  const noted = sittings
    .all()
    .filter(lacksNote)
    .map((sitting) => ({ ...sitting, otherNames: [...(sitting.otherNames ?? []), name] }));
  suppress(ClassError, () => sittings.save(noted));
}
