import type { Translated } from '../../text/translated';
import type { Reason, Stop } from '../../world/refusal';

interface Wording extends Translated {
  /** The real command that shows the same. */
  readonly look: string;
  /** Where it is typed, if not on the machine that refused. */
  readonly lookOn?: 'client' | 'hypervisor';
}

export type Wordings = Readonly<Record<Reason, (stop: Stop) => Wording>>;
