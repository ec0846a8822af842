import type { Language } from '../../../text/translated';
import type { Account, Phase, PhaseName } from '../../../views/account/account-view';
import type { Millis } from '../../../world/time';
import type { StripPhase } from '../../shared/ui/TimeStrip';
import { upTo } from './account-range';
import { timelineMessages } from './messages';

const TONES: Record<PhaseName, StripPhase['tone']> = {
  detection: 'waiting',
  token: 'waiting',
  membership: 'waiting',
  quorum: 'waiting',
  ticket: 'waiting',
  fencing: 'fencing',
  unfenced: 'fencing',
  recovery: 'good',
  takeover: 'waiting',
  down: 'waiting',
  danger: 'bad',
};

function labelOf({ name, isCached }: Phase, { failovers }: Account, language: Language): string {
  const { phase, scrubber } = timelineMessages[language];
  if (isCached) return scrubber.cached;
  if (name === 'token' || name === 'membership') return scrubber.waiting;
  return name === 'recovery' && failovers.length > 0 ? scrubber.moved : phase[name];
}

/** An account's phases, with Corosync's two timeouts as one wait. The last comes first, so that it keeps its label. */
export function stripPhases(account: Account, now: Millis, language: Language): StripPhase[] {
  const phases: StripPhase[] = [];
  for (const phase of account.phases) {
    const { name, from, to } = upTo(phase, now);
    const label = labelOf(phase, account, language);
    const continued = name === 'membership' && phases.at(-1)?.label === label ? phases.pop() : undefined;
    phases.push({ from: continued?.from ?? from, to, tone: TONES[name], label });
  }

  return [...phases.slice(-1), ...phases.slice(0, -1)];
}
