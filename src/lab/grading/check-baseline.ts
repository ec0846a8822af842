import { Edition } from '../../analysis/clients/edition';
import { type Baseline, baselineOf } from '../../analysis/stress/baseline';
import type { World } from '../../world/world';

/** The baseline for a lab's checks. They keep the edition of the stress test that their authors proved them with. */
export const checkBaseline = (world: World, { basic = false } = {}): Promise<Baseline> =>
  baselineOf(world, { edition: basic ? Edition.Basic : Edition.Sessions });

/** The baseline for the promises of format 10. A later edition needs a later format. */
export const promiseBaseline = (world: World): Promise<Baseline> => baselineOf(world, { edition: Edition.AllServices });
