import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { adviceFor } from '../../../src/lab/grading/advice';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { played } from '../analysis/diagnosis/testing';

test('the firewall is blamed for a missing session only if it blocks the login now', async () => {
  const lab = await labCatalogue().lab('iscsi');
  const loggedOut = await played(
    await startWorld('san', 1),
    'node4# firewall-cmd --permanent --remove-service=iscsi-target',
    'node1# iscsiadm -m node -u',
  );
  const commandAfter = async (...lines: string[]) =>
    (await adviceFor(lab, await played(loggedOut, ...lines), 'disks'))?.command?.text;

  expect(await commandAfter()).toContain('--login');
  expect(await commandAfter('node1# sed -i s/node1/nod1/ /etc/iscsi/initiatorname.iscsi')).toContain('node1.init >');
  expect(await commandAfter('node4# firewall-cmd --reload')).toContain('firewall-cmd');
});
