import { expect, test } from '@playwright/test';
import { Student } from './student';

const IMAGE = '/var/lib/libvirt/images/node5.qcow2';
const INSTALL = `virt-install -n node5 --memory 2048 --disk ${IMAGE} -w network=default -w network=internal --import --osinfo centos-stream9 --noautoconsole`;

test('a machine that is built gets a terminal at once, and its text outlasts its removal', async ({ page }, info) => {
  const student = new Student(page);
  const tab = (name: string) => page.getByRole('tab', { name: new RegExp(`\\b${name}\\b`) });
  await student.open('en', { lab: 'building', machine: 'host', details: true });
  await expect(tab('node1')).toHaveCount(0);
  await expect(page.locator('[data-goal="libvirt"]')).toHaveAttribute('data-verdict', 'unmet', { timeout: 60_000 });
  await page.screenshot({ path: info.outputPath('empty.png') });
  await page.locator('.palette-button').click();
  await page.getByRole('combobox').fill('Checkpoint: Images');
  await page.getByRole('option', { name: /Checkpoint: Images and machines/ }).click();
  await expect(tab('node1')).toHaveCount(1, { timeout: 60_000 });
  await student.focusTerminal('node1');

  await student.focusTerminal('host');
  await student.type(`virt-builder -q --format qcow2 -o ${IMAGE} --hostname node5 centosstream-9; ${INSTALL}`, 'host');
  await tab('node5').click();
  await student.waitForPrompt('node5');
  expect(await student.type('echo $((6 * 7)) on $(hostname) | tee note; sync', 'node5')).toContain('42 on node5');
  const card = page.locator('.card[data-machine="node5"]');
  await expect(card).toBeVisible();
  await page.screenshot({ path: info.outputPath('five.png') });

  await student.focusTerminal('host');
  await student.type('virsh destroy node5; virsh undefine node5', 'host');
  await expect(tab('node5')).toHaveCount(0);
  await expect(card).toHaveCount(0);
  await student.type(INSTALL, 'host');
  await student.focusTerminal('node5');
  expect(await student.screen('node5')).toContain('42 on node5');
  expect(await student.type('cat note', 'node5')).toContain('42 on node5');
});
