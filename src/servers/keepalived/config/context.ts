import type {
  SyncGroup,
  TrackedFile,
  TrackedProcess,
  TrackedScript,
  VrrpConfig,
  VrrpTrack,
} from '../../../world/keepalived';
import type { Machine } from '../../../world/machine';
import type { Parser } from './parser';

/** What has been read so far. A block can refer only to scripts and processes above it. */
export interface Context {
  readonly machine: Machine;
  readonly parser: Parser;
  readonly instances: VrrpConfig[];
  readonly groups: SyncGroup[];
  readonly scripts: TrackedScript[];
  readonly processes: TrackedProcess[];
  readonly files: TrackedFile[];
  /** The scripts, processes and files that can be tracked, with their default weights. */
  readonly trackable: VrrpTrack[];
  /** Checks that need the whole file. */
  readonly deferred: (() => void)[];
  scriptUser?: string;
  hasScriptSecurity?: boolean;
  isStrict?: boolean;
  lacksDevice?: boolean;
  version: number;
  multicastGroup: string;
}

export function requireDevice(context: Context, device: string, complaint: string): void {
  if (device === 'lo') context.parser.unsimulated.add('interface lo');
  else if (!context.machine.network.nics.some(({ name }) => name === device)) {
    context.parser.report(complaint);
    context.lacksDevice = true;
  }
}
