import type { Process } from '../../../../shell/process';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import type { Remote } from './remote';

/** A program's line to a hypervisor. `world` and `host` are the present ones: read them again after each await. */
export interface Connection {
  readonly process: Process;
  readonly uri: string;
  readonly readOnly: boolean;
  readonly remote?: Remote | undefined;
  /** libvirt's test driver: its domains run nothing, and need no images and networks. */
  readonly isMock: boolean;
  readonly world: World;
  readonly host: Machine;
  transact<R>(change: (world: World, host: Machine) => R): R;
}
