import type { GuestState } from '../../agents/facts/virtual-domain';
import type { NoReply, WrongAnswer } from '../../network/clients';

/** Why a service doesn't work for its clients. */
export type Problem =
  /** No node that a client can reach runs all of it. `resource` is the first part that is missing. */
  | { readonly kind: 'not-running'; readonly resource: string }
  | {
      readonly kind: 'no-answer';
      readonly address: string;
      /** Null for a ping. */
      readonly port: number | null;
      /** With `NoReply`, the connection is accepted, and nothing comes back. */
      readonly how: 'refused' | 'timeout' | 'no-route' | 'prohibited' | 'network-unreachable' | NoReply;
    }
  | (WrongAnswer & { readonly machine: string })
  /** A guest's process exists, but its system doesn't work. */
  | {
      readonly kind: 'guest';
      readonly machine: string;
      readonly domain: string;
      readonly state: Exclude<GuestState, 'running'>;
    }
  /** The disk of a mounted file system hangs or fails, or the file system waits for the DLM. `isRefused`: only writes fail, by a reservation. */
  | {
      readonly kind: 'storage';
      readonly machine: string;
      readonly directory: string;
      readonly awaitsLocks?: true;
      readonly isRefused?: true;
    };
