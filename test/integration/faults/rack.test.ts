import { expect, test } from 'vitest';
import { performAction } from '../../../src/lab/grading/actions';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';

const BMC = 'ipmitool -I lanplus -H 10.0.0.12 -U admin -P centos power';
const pdu = (address: number, action: string, plug = 2) =>
  `fence_apc -a 10.0.0.${address} -l apc -p apc -n ${plug} -o ${action}`;

async function rack() {
  const sandbox = new Sandbox(await startWorld('after-rack', 1));
  const type = async (command: string) => {
    const { stdout, stderr } = await sandbox.type({ machine: 'node1', command });
    return stdout + stderr;
  };
  return { sandbox, type, power: () => sandbox.world.machines.node2!.power };
}

test('a server runs on either outlet, and boots when power returns', async () => {
  const { type, power } = await rack();
  expect([await type(pdu(21, 'off')), power()]).toEqual(['Success: Powered OFF\n', 'running']);
  await type(pdu(22, 'off'));
  expect(power()).toBe('off');
  expect(await type(pdu(21, 'status'))).toBe('Status: OFF\n');
  await type(pdu(21, 'on'));
  expect(power()).toBe('booting');
});

test('a BMC answers while its server is off, but not without mains', async () => {
  const { sandbox, type, power } = await rack();
  await type(`pcs property set stonith-enabled=false; ${BMC} off`);
  expect(await type(`${BMC} status`)).toBe('Chassis Power is off\n');
  expect(await type('ping -c1 10.0.0.12')).toContain('ttl=64');
  await performAction(sandbox, { powerOff: 'node2' });
  expect(await type(`${BMC} status`)).toContain('Unable to establish IPMI v2 / RMCP+ session');
  expect(await type('ping -c1 10.0.0.12')).toContain('100% packet loss');
  await type(`${pdu(21, 'reboot')}; ${pdu(22, 'reboot')}`);
  expect(power()).toBe('off');
  await performAction(sandbox, { powerOn: 'node2' });
  expect(await type(`${BMC} status`)).toBe('Chassis Power is on\n');
});

test.each([
  [pdu(21, 'off').replace('-p apc', '-p wrong'), 'Unable to connect/login to fencing device'],
  [`${pdu(21, 'off')} --ssh`, 'Unable to connect/login to fencing device'],
  [pdu(12, 'off'), 'Unable to connect/login to fencing device'],
  [pdu(21, 'off', 3), 'Unable to obtain correct plug status'],
  [`ip link set eth2 down; ${pdu(21, 'off')}`, 'Unable to connect/login to fencing device'],
])('%s fails and switches nothing', async (command, message) => {
  const { sandbox, type } = await rack();
  const before = sandbox.world.rack;
  expect(await type(command)).toContain(message);
  expect(sandbox.world.rack).toEqual(before);
});

test('the outlets of a fenced node are not left to that node to turn on', async () => {
  const { sandbox, type } = await rack();
  await type(`for n in 21 22; do
    pcs stonith create pdu$n fence_apc ip=10.0.0.$n username=apc password=apc pcmk_host_map=node2:2
    pcs constraint location pdu$n prefers node2=100
  done; pcs stonith level add 1 node2 pdu21 pdu22; crm_resource --wait`);
  const began = sandbox.world.now;
  expect(await type('pcs stonith fence node2')).toBe('Node: node2 fenced\n');
  expect(sandbox.world.now - began).toBeLessThan(20_000);
});
