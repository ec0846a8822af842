import { suppress } from '../../../kernel/expected-errors';
import { ClassError } from '../../live/protocol';
import type { Sitting } from '../../sittings/sitting';
import type { SittingStore } from './sitting-store';

/** Anybody could have begun a sitting under a name before its owner used their invitation. */

/** Call it when a member first uses an invitation. Sittings that began in 1.2.0 name no browser. Throws ClassError. */
export function noteLaterInvitation(sittings: SittingStore, student: string): void {
  const isEarlier = (sitting: Sitting) => sitting.student === student && sitting.isSealed;
  if (!sittings.all().some(isEarlier)) return;

  sittings.flush();
  const earlier = sittings.all().filter(isEarlier);
  sittings.save(earlier.map((sitting) => ({ ...sitting, laterInvitation: {} })));
}

/** The first report after that tells where the invitation was used. If the disk is full, the next one tries again. */
export function noteInvitedBrowser(sittings: SittingStore, student: string, browser: string | undefined): void {
  const lacksBrowser = (sitting: Sitting) =>
    sitting.student === student && sitting.laterInvitation && !sitting.laterInvitation.browser;
  if (!browser || !sittings.all().some(lacksBrowser)) return;

  sittings.flush();
  const noted = sittings
    .all()
    .filter(lacksBrowser)
    .map((sitting) => ({ ...sitting, laterInvitation: { browser } }));
  suppress(ClassError, () => sittings.save(noted));
}
