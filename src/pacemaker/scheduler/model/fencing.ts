import type { Node } from './resource';

/** Whether an unclean remote node needs no fencing if its connection can be started. */
export const isFencingRevocable = ({ unclean, connection }: Node): boolean =>
  connection !== null &&
  (unclean?.kind === 'never-seen' || (unclean?.kind === 'active-there' && unclean.isRevocable === true));
