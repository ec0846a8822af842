import type { Translated } from '../text/translated';
import type { AttemptKind, Hop } from '../world/refusal';

export interface HopView {
  readonly hop: Hop;
  /** One or two words, such as "Firewall". */
  readonly label: Translated;
  /** Where the hop is; null if it is on no machine, as an address that nobody has. */
  readonly machine: string | null;
}

/** An attempt that was refused, and that would still be refused at the same hop. */
export interface RefusalView {
  /** The same for every repetition of the attempt. */
  readonly id: string;
  readonly attempt: AttemptKind;
  /** A command that the user typed made it, not a daemon. */
  readonly isTyped?: boolean;
  /** The user has gone on to other commands since. */
  readonly isEarlier?: boolean;
  /** The machine that tried. */
  readonly from: string;
  /** What it asked for: a host, a target's IQN, a device, a volume group, a guest or the node to fence. */
  readonly target: string;
  /** For example "SSH login: node1 → node2". */
  readonly title: Translated;
  /** The hops that let it through, in order. */
  readonly passed: readonly HopView[];
  readonly stop: HopView & {
    /** What was refused or is missing: a port, the IQN presented, an interface, a network, a path. */
    readonly subject: string;
    readonly text: Translated;
  };
  /** The real command that shows the same. */
  readonly look: { readonly machine: string; readonly command: string };
}
