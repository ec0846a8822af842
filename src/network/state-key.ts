import { keyPart } from '../kernel/state-key';
import type { Machine } from '../world/machine';

/** The network's part of the search's state key. */
export const networkKey = keyPart(({ nics, sockets }: Machine['network']) => [
  nics.map(({ addresses }) => addresses.map(({ address }) => address)),
  // RPC services draw their ports from above this.
  sockets.flatMap(({ port }) => (port < 32768 ? port : [])).sort(),
]);
