import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';

/** What libvirt says when it can't end a domain's process, and when something else holds the domain; and how long it tries. */
const REASONS = {
  fails: { text: 'Failed to terminate process 2381 with SIGKILL: Device or resource busy', after: 15_000 },
  hangs: {
    text: 'Timed out during operation: cannot acquire state change lock (held by monitor=remoteDispatchDomainDestroy)',
    after: 30_000,
  },
} as const;

/** Tries to end a domain that can't be switched off: gives why, after a while. Null: it can be. */
export async function stuckDomain(process: Process, { powerControl }: Machine): Promise<string | null> {
  if (powerControl === undefined) return null;
  const { text, after } = REASONS[powerControl];
  await process.sleep(after);
  return text;
}
