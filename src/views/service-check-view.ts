import type { Translated } from '../text/translated';

export interface EndpointView {
  readonly address: string;
  /** Null for a ping. */
  readonly port: number | null;
}

/** What a lab says that its service is. */
export interface DeclaredService {
  /** `client`: the machine from which the lab tries it. */
  readonly endpoints: readonly (EndpointView & { readonly client?: string })[];
  /** Selectors of resources. */
  readonly resources: readonly string[];
  /** Those of them whose servers clients must reach, at whatever address and port the student has chosen. */
  readonly reachable: readonly string[];
  /** The addresses of which the lab asks only a ping. */
  readonly pinged: readonly string[];
}

/** How the lab's service falls short, where the judge misses nothing because it knows only the configuration. */
export type Lack =
  /** `hasEarlier`: a step has services from the steps before it, and they all work. */
  | { readonly kind: 'unconfigured'; readonly hasEarlier?: true }
  | { readonly kind: 'stopped'; readonly resources: readonly string[] }
  | {
      readonly kind: 'unanswered' | 'wrong-answer';
      /** Absent where it is withheld. */
      readonly endpoint?: EndpointView;
      readonly problem?: Translated;
      /** A resource has the address. */
      readonly isConfigured: boolean;
      /** Pacemaker has started an agent that may be meant to answer there. */
      readonly isStarted: boolean;
    };

export interface ServiceCheck {
  /** A client got an answer from a service, and none misses one. A ping counts only if the lab asks for no more. */
  readonly isAnswered: boolean;
  readonly lacks: readonly Lack[];
}

export const NO_DECLARED_SERVICE: DeclaredService = { endpoints: [], resources: [], reachable: [], pinged: [] };

export const UNCHECKED: ServiceCheck = { isAnswered: false, lacks: [] };
