import { expect, test } from 'vitest';
import { diagnose } from '../../../src/analysis/diagnosis';
import { worldFacts } from '../../../src/analysis/facts/world-facts';
import { reviewCluster } from '../../../src/analysis/review';
import { labCatalogue } from '../../../src/cli/labs';
import { grade } from '../../../src/lab/grading/goals';
import { typed } from '../../../src/lab/grading/testing';
import { play } from '../../../src/lab/prover/play';
import { clusterViewOf } from '../../../src/views/cluster-state';
import { disksOf } from '../../../src/views/disks';
import { fencesOf } from '../../../src/views/fence-view';
import { rolesOf } from '../../../src/views/machine-roles';
import { serverRolesOf } from '../../../src/views/roles';
import { serviceViews } from '../../../src/views/service-views';
import type { World } from '../../../src/world/world';

/** Without the accounts, nobody could log in to repair the rest. */
const DAMAGE = `for file in $(find /etc /var/lib/pacemaker/cib /var/lib/pcsd -type f | grep -vE '^/etc/(passwd|group|shadow)$'); do
  printf '%s\\n' 'broken {' '<a "' > $file
done; true`;

test.each(['apache', 'drbd', 'gfs2', 'booth', 'sbd', 'third-vote', 'keepalived', 'pg-replication', 'ha-target'])(
  '%s is still graded, explained and drawn when no configuration file of node1 can be parsed',
  async (id) => {
    const loaded = await labCatalogue().load(id);
    const { lab } = loaded;
    const solved = (await play(lab, await loaded.start(1), lab.solutions[0]?.steps ?? [])).at(-1) as World;
    const world = await typed(solved, DAMAGE);

    expect(worldFacts(world).machines.node1?.cluster).toMatchObject({ name: '', nodes: [] });
    expect(await grade(lab, world)).toHaveLength(lab.goals.length);
    await diagnose(world, { kind: 'cluster' });
    reviewCluster(world);
    for (const view of [disksOf, fencesOf, serverRolesOf]) view(world);
    for (const machine of Object.values(world.machines))
      for (const view of [clusterViewOf, rolesOf, serviceViews]) view(world, machine);
  },
);
