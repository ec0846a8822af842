/** Why a service doesn't work for its clients. */
export type Problem =
  /** No node that a client can reach runs all of it. `resource` is the first part that is missing. */
  | { readonly kind: 'not-running'; readonly resource: string }
  | {
      readonly kind: 'no-answer';
      readonly address: string;
      /** Null for a ping. */
      readonly port: number | null;
      /** `silent`: the connection is accepted, and nothing comes back. */
      readonly how: 'refused' | 'timeout' | 'no-route' | 'prohibited' | 'network-unreachable' | 'silent';
    }
  | { readonly kind: 'http-error'; readonly machine: string; readonly url: string; readonly status: number }
  /** The page differs from the one that was served before the service moved, or before a mount changed. */
  | { readonly kind: 'other-content'; readonly machine: string; readonly url: string }
  /** The NFS server offers its clients nothing, or less than before. */
  | { readonly kind: 'no-export'; readonly machine: string; readonly address: string }
  /** A mounted file system hangs or fails. */
  | { readonly kind: 'storage'; readonly machine: string; readonly directory: string };
