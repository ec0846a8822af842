// Its set-up relied on a closed port breaking DRBD's open connection, which it no longer does.
import { expect, test } from 'vitest';
import { labCatalogue } from '../../src/cli/labs';
import { readLab } from '../../src/lab/format/read-lab';
import { releasedRevisions } from '../../src/lab/format/released-revisions';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { machinesOf } from '../integration/machines';

const ID = 'drbd-split-brain';

test.each(['1.4.0', 'today'])(
  'node2 begins with a stale copy that it takes for current, in the lab of %s',
  async (release) => {
    const catalogue = labCatalogue();
    const released = (await releasedRevisions(ID)).find(({ releases }) => releases.includes(release));
    expect(released === undefined).toBe(release === 'today');

    const lab = readLab(ID, released?.files ?? (await catalogue.files(ID)));
    const { run } = machinesOf(await labWorld(lab, 1, (id) => catalogue.lab(id)));

    expect(await run('node2', 'sleep 15; drbdadm dstate r0')).toBe('UpToDate/DUnknown\n');
    await run('node1', 'pcs node standby --wait');
    expect(await run('node2', 'ls /var/www/html/orders')).toBe('1001\n');
  },
  120_000,
);
