import type { Transfer } from '../../../engine/terminals/transfer-types';
import { activityStore } from '../state/activity';

/** What a terminal shows of a file transfer. `machine` names the terminal. */
export type TransferDisplay = { readonly machine: string } & (
  | { readonly kind: 'download' }
  | { readonly kind: 'replace'; readonly file: Transfer; readonly answer: (replace: boolean) => void }
  | {
      readonly kind: 'uploaded';
      readonly files: readonly Transfer[];
      /** Set if the page could open the same files as an incident. */
      readonly openInstead?: () => void;
    }
);

export const useTransfer = activityStore<{ shown: TransferDisplay | null }>(() => ({ shown: null }));
