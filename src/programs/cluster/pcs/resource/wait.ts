import type { Pcs } from '../context';
import { PcsError } from '../errors';

/** Seconds of a resource command's `--wait`: undefined when it isn't given, 0 for no limit. */
export function waitOption(pcs: Pcs): number | undefined {
  const { waitDeprecation } = pcs.profile.resource;
  if (waitDeprecation !== null && pcs.options.has('--wait')) pcs.deprecated(waitDeprecation);
  return pcs.options.wait();
}

/** Nothing starts or stops in a file, so there is nothing to wait for. */
export function refuseWaitOnFile(pcs: Pcs): void {
  if (pcs.options.has('--wait') && pcs.store.file !== null)
    throw new PcsError("Cannot use '-f' together with '--wait'");
}

export function checkWait(pcs: Pcs): number | undefined {
  const wait = waitOption(pcs);
  refuseWaitOnFile(pcs);
  return wait;
}
