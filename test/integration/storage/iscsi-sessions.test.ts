// The expectations come from open-iscsi's README on timers, and from iscsiadm(8).
import { expect, test } from 'vitest';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

const REPLACEMENT = 'node.session.timeo.replacement_timeout';
const PING = "'node.conn[0].timeo.noop_out_interval'";
const PING_TIMEOUT = "'node.conn[0].timeo.noop_out_timeout'";

async function sessionWith(name: string, value: string | number) {
  const machines = machinesOf(await startOf('san'));
  await machines.run(
    'node1',
    `iscsiadm -m node -u; iscsiadm -m node -o update -n ${name} -v ${value}; iscsiadm -m node -l`,
  );
  const state = async () => {
    const { stdout } = await machines.attempt('node1', 'iscsiadm -m session -P 1');
    return /iSCSI Session State: (\w+)/.exec(stdout)?.[1];
  };
  return { ...machines, state };
}

test.each<[string, number, seconds: number, state: string]>([
  [REPLACEMENT, 120, 8, 'LOGGED_IN'],
  [REPLACEMENT, 120, 12, 'FAILED'],
  [REPLACEMENT, 120, 125, 'FAILED'],
  [REPLACEMENT, 120, 135, 'FREE'],
  [REPLACEMENT, 15, 30, 'FREE'],
  [REPLACEMENT, 0, 12, 'FREE'],
  [REPLACEMENT, -1, 200, 'FAILED'],
  [PING, 0, 60, 'LOGGED_IN'],
  [PING_TIMEOUT, 30, 28, 'LOGGED_IN'],
  [PING_TIMEOUT, 30, 40, 'FAILED'],
])('with %s = %i, a target that is silent for %i s leaves the session %s', async (name, value, seconds, expected) => {
  const { run, state } = await sessionWith(name, value);
  await run('host', `virsh suspend node4; sleep ${seconds}`);
  expect(await state()).toBe(expected);

  // No timer of the outage may outlast it.
  await run('host', 'virsh resume node4; sleep 150');
  expect(await state()).toBe('LOGGED_IN');
});

test.each([
  ['automatic', 'LOGGED_IN'],
  ['manual', undefined],
])('node.startup = %s, after a reboot', async (startup, expected) => {
  const { run, state } = await sessionWith('node.startup', startup);
  await run('host', 'virsh reboot node1; sleep 90');
  expect(await state()).toBe(expected);
});

test.each([
  ['automatic', 'manual', 'manual', undefined],
  ['automatic', 'manual', 'automatic', 'LOGGED_IN'],
  ['manual', 'automatic', 'automatic', undefined],
  ['manual', 'automatic', 'manual', 'LOGGED_IN'],
  ['manual', 'automatic', 'all', undefined],
  ['manual', 'onboot', 'all', 'LOGGED_IN'],
  ['manual', 'onboot', 'onboot', undefined],
])('node.startup changes from %s to %s during a session, then --logoutall=%s', async (from, to, which, expected) => {
  const { run, attempt, state } = await sessionWith('node.startup', from);
  await run('node1', `iscsiadm -m node -o update -n node.startup -v ${to}`);
  await attempt('node1', `iscsiadm -m node --logoutall=${which}`);
  expect(await state()).toBe(expected);
});
