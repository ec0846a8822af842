/** Fencing outcomes and their log texts. */
import type { FencingOutcome, FencingRecord } from '../../world/fencing';

export const NO_DEVICE = 'No fence device';
export const TIMED_OUT = 'Timed Out';
const COMPLETE = 'complete';

export const SUCCESS: FencingOutcome = { ok: true, execution: COMPLETE, reason: null };
/** The outcome when the fence agent ran and returned an error. */
export const AGENT_FAILED: FencingOutcome = { ok: false, execution: COMPLETE, reason: null };

export const noDevice = (reason: string | null): FencingOutcome => ({ ok: false, execution: NO_DEVICE, reason });
export const timedOut = (reason: string | null): FencingOutcome => ({ ok: false, execution: TIMED_OUT, reason });

export function outcomeOf(record: FencingRecord): FencingOutcome {
  return { ok: record.state === 'success', execution: record.execution ?? COMPLETE, reason: record.exitReason };
}

/**
 * The outcome as the fencer logs it, such as `complete` or `No fence device: No device configured for target 'node4'`.
 */
export function executionText({ execution, reason }: FencingOutcome): string {
  return reason === null ? execution : `${execution}: ${reason}`;
}

/** The outcome of one device's action, such as `Timed Out (Fence agent did not complete within 60s)`. */
export function statusText({ execution, reason }: FencingOutcome): string {
  return reason === null ? execution : `${execution} (${reason})`;
}

/** The outcome as controllers log it, such as `OK`, `Error` or `No fence device (No device configured …)`. */
export function verdictText({ ok, execution, reason }: FencingOutcome): string {
  const word = ok ? 'OK' : execution === COMPLETE ? 'Error' : execution;
  return reason === null ? word : `${word} (${reason})`;
}

/** The reason for a failed fencing, as the DC logs it. */
export function failureText({ execution, reason }: FencingOutcome): string {
  return reason ?? (execution === COMPLETE ? 'Agent returned error' : execution);
}
