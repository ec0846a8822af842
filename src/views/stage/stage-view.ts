import type { StageSubject } from '../../lab/format/schema';
import type { Language } from '../../text/translated';
import type { Lock } from '../../world/lab';
import type { Diagram } from './diagram';

/** What the page wants to see besides the live cluster. */
export interface StageRequest {
  readonly subject: StageSubject;
  readonly language: Language;
  /** Asks for a copy in which this machine, or with null every running guest, was rebooted. */
  readonly reboot?: { readonly machine: string | null };
}

export type LossKind =
  | 'machine'
  | 'emergency'
  | 'network'
  | 'interface'
  | 'disk'
  | 'address'
  | 'route'
  | 'firewall'
  | 'selinux'
  | 'hostname'
  | 'service'
  | 'target'
  | 'backstore'
  | 'data'
  | 'lun'
  | 'acl'
  | 'session'
  | 'mount';

/** Things of one kind that some machines had before a reboot, and don't have after it. */
export interface Loss {
  readonly kind: LossKind;
  readonly names: readonly string[];
  readonly machines: readonly string[];
}

export interface StageView<Scene> {
  readonly request: StageRequest;
  /** Absent for the cluster, which the topology draws. */
  readonly diagram?: Diagram;
  /** Absent until the first copy has been rebooted. */
  readonly rebooted?: { readonly scene: Scene; readonly losses: readonly Loss[] };
  /** `outdated`: the world has changed, and another copy is being rebooted. */
  readonly copy?: 'current' | 'outdated' | 'failed';
}

/** Whether a lab withholds refusals, and the subjects that show cables and settings. */
export const locksCauses = (locked: readonly Lock[]): boolean =>
  locked.some((lock) => lock === 'causes' || lock === 'diagnosis' || lock === 'why' || lock === 'faults');
