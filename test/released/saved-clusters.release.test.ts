import { expect, test } from 'vitest';
import { fateOf } from '../../tools/evidence/fate';
import { clustersFile, readLines, releases, type SavedCluster } from '../../tools/evidence/files';

for (const release of releases())
  for (const { id, world, fate } of readLines<SavedCluster>(clustersFile(release)))
    test(`${release}: the Sandbox's cluster ${id} works as it did, also after a restart`, async () => {
      const { running, lostInRestart, failures } = await fateOf(world);

      expect(running).toEqual(expect.arrayContaining([...fate.running]));
      expect(lostInRestart.filter((each) => !fate.lostInRestart.includes(each))).toEqual([]);
      expect(failures.filter((each) => !fate.failures.includes(each))).toEqual([]);
    });
