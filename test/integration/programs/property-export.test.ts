import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { withToolSet } from '../../../src/simulation/tool-set';
import { machinesOf } from '../machines';

const READ_ONLY = ['cluster-infrastructure', 'cluster-name', 'dc-version', 'have-watchdog', 'last-lrm-refresh'];

test('the current pcs exports properties as a command, without those that the cluster maintains', async () => {
  const { run } = machinesOf(await withToolSet(await startWorld('ready', 1), 'current'));
  await run('node1', 'cibadmin --empty > old.xml; cp old.xml new.xml');
  for (const name of READ_ONLY) await run('node1', `CIB_file=old.xml crm_attribute -n ${name} -v 1`);
  await run('node1', 'pcs -f old.xml property set no-quorum-policy=freeze batch-limit=5');

  const script = await run('node1', 'pcs -f old.xml property config --output-format=cmd');
  expect(script).toBe('pcs property set --force -- \\\n  batch-limit=5 \\\n  no-quorum-policy=freeze\n');
  await run('node1', script.replace('pcs', 'pcs -f new.xml'));
  expect(await run('node1', 'pcs -f new.xml property config --output-format=cmd')).toBe(script);
});
