import type { Bounds, Source } from '../evidence/source';
import type { Change, Role } from './timeline';

/** A time in which a resource served on no node. */
export interface Outage {
  readonly resource: string;
  /** `promoted`: it may have run, but no instance was promoted. */
  readonly role: Role;
  /** When it went down, and when it was up again. `to.latest` is infinite if the files end first. */
  readonly from: Bounds;
  readonly to: Bounds;
  /** For how long it was certainly down. With 0 it may not have been down at all. */
  readonly minMs: number;
  /** A line that was not understood may tell its end. */
  readonly isEndInDoubt?: boolean;
  /** It was certainly still down when the files end. */
  readonly isOngoing: boolean;
  /** When the cluster noticed or caused it. */
  readonly time: number;
  /** When its node was certainly gone, if that is later. */
  readonly goneBy?: number;
  /** `node`: its node was lost or fenced. */
  readonly cause: Change['cause'];
  /** A systemd unit whose process was killed unnoticed, and from whose end `from.earliest` counts. */
  readonly killedUnit?: string;
  /** Where it ran before and after. */
  readonly before: string | null;
  readonly after: string | null;
  readonly sources: readonly Source[];
}
