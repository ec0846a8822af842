/** The properties of a kind of cause that decide how it is treated as a suspect. Most kinds have none. */
import type { Cause, CauseKind } from '../diagnosis/cause';

type Trait =
  /** Another cause leaves it behind, and it has to be cleared after that one's cure. */
  | 'aftermath'
  /** After a fault, it only describes what the fault did. */
  | 'damage'
  /** It only says that something else is wrong. */
  | 'indirect'
  /** It says little more than the symptom does. */
  | 'vague'
  /** It takes an intruder to do harm, and no scenario has one. */
  | 'security';

const TRAITS: { readonly [Kind in CauseKind]?: readonly Trait[] } = {
  'fail-count': ['aftermath', 'damage'],
  'node-offline': ['aftermath'],
  'machine-down': ['damage'],
  'link-down': ['damage'],
  'no-such-address': ['damage'],
  'bmc-unpowered': ['damage'],
  'cluster-stopped': ['damage'],
  colocated: ['indirect'],
  'device-unavailable': ['indirect'],
  'no-quorum': ['vague'],
  'agent-failed': ['vague'],
  'open-export': ['security'],
  'open-target': ['security'],
  'corosync-unauthenticated': ['security'],
};

const has =
  (trait: Trait) =>
  ({ kind }: Pick<Cause, 'kind'>): boolean =>
    TRAITS[kind]?.includes(trait) ?? false;

export const isAftermath = has('aftermath');
export const isDamage = has('damage');
export const isIndirect = has('indirect');
export const isVague = has('vague');
export const needsIntruder = has('security');
