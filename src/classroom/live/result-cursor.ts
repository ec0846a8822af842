import { fingerprint } from '../../engine/replay/fingerprint';
import type { ClassClient } from './client';
import type { ReceivedResult } from './protocol';

/** The last of the server's results that a gradebook has read. */
export interface ResultCursor {
  readonly received: number;
  /** Absent in cursors of 0.12. */
  readonly digest?: string;
}

export const cursorAt = (result?: ReceivedResult): ResultCursor =>
  result ? { received: result.number, digest: fingerprint(result.text) } : { received: 0 };

/** A class file that was restored from an older copy gives the same numbers to other results. Rejects with ClassError. */
export async function isCursorValid({ received, digest }: ResultCursor, server: ClassClient): Promise<boolean> {
  if (received === 0) return true;
  const [result] = await server.results(received - 1);
  return result !== undefined && (digest === undefined || digest === fingerprint(result.text));
}
