import type { WorldCopy } from '../../network/clients';
import type { World } from '../../world/world';

/** Sessions keep the copy that they were opened with. So all forks of a workload share one, and point it at their own world. */
export class SharedCopy implements WorldCopy {
  constructor(public target: WorldCopy) {}

  get world(): World {
    return this.target.world;
  }

  transact<R>(change: (draft: World) => R): R {
    return this.target.transact(change);
  }
}
