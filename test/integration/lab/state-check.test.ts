// The expectations come from "The state" in docs/reference/checks.md.
import { expect, test } from 'vitest';
import { experiment } from '../../../src/analysis/diagnosis/experiment';
import { findResources } from '../../../src/analysis/facts/primitives';
import { nameOf } from '../../../src/authoring/proposals/selectors';
import { changesFrom } from '../../../src/authoring/proposals/state-changes';
import { stateFailure, valueIn } from '../../../src/lab/grading/state';
import { typed } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';

const pair = await startWorld('after-practice-pair', 1);
const stopped = await typed(pair, 'pcs cluster stop --all');

const verdict = (world: World, subject: string, key: string, value: string | boolean) =>
  stateFailure({ [subject]: { [key]: value } }, world)?.reason.en ?? 'met';

test('a port stands for its firewall service', async () => {
  const world = await typed(pair, 'firewall-cmd --add-port=3306/tcp');
  const check = { node1: { 'firewall mysql': true } };
  expect(stateFailure(check, world)).toBeNull();
});

test('a port is open if a range has it', async () => {
  const world = await typed(pair, 'firewall-cmd --add-port=7000-7005/udp');
  expect(verdict(world, 'node1', 'firewall 7003/udp', true)).toBe('met');
  expect(verdict(world, 'node1', 'firewall 7003/tcp', true)).toMatch(/7003\/tcp is closed/);
});

const admitting = (source: string) =>
  `--add-rich-rule='rule family=ipv4 source address=${source} port port=7788 protocol=tcp accept'`;

test.each([
  [admitting('192.168.90.0/24'), true],
  [admitting('192.168.90.120'), false],
  [admitting('192.168.122.0/24'), false],
  ['--set-default-zone=trusted', false],
])('after firewall-cmd %s, a port is open to all other machines: %s', async (option, isOpen) => {
  const world = await typed(pair, `firewall-cmd ${option}`);

  expect(verdict(world, 'node1', 'firewall 7788/tcp', true) === 'met').toBe(isOpen);
  expect(verdict(world, 'node1', 'firewall 7788/tcp permanent', true)).not.toBe('met');
});

test('a label stands for its own device only', async () => {
  const commands = [
    'truncate -s 400M /a /b',
    'losetup /dev/loop0 /a',
    'losetup /dev/loop1 /b',
    'mkfs.xfs -L books /dev/loop0',
    'pcs resource create books Filesystem device=LABEL=books directory=/mnt fstype=xfs --disabled',
  ];
  const world = await typed(pair, commands.join(' && '));
  expect(verdict(world, 'resource books', 'parameter device', '/dev/loop0')).toBe('met');
  expect(verdict(world, 'resource books', 'parameter device', '/dev/loop1')).toMatch(/is LABEL=books, not/);
});

test.each([
  ['cluster', 'property maintenance-mode'],
  ['node2', 'node standby'],
  ['resource web', 'banned from node1'],
  ['resource old', 'agent'],
])('a stopped cluster does not show that %s lacks "%s"', (subject, key) => {
  expect(verdict(pair, subject, key, false)).toBe('met');
  expect(verdict(stopped, subject, key, false)).toBe('No cluster is running.');
});

test('what is missing has no settings to judge', () => {
  expect(verdict(pair, 'resource old', 'banned from node1', false)).toBe('There is no such resource: old');
  expect(verdict(pair, 'host', 'node standby', false)).toBe('host is not a node of the cluster.');
});

test('a resource that is selected by its agent is told by its id', async () => {
  const world = await typed(pair, 'pcs resource create report-job ocf:pacemaker:Dummy');
  expect(verdict(world, 'resource Dummy', 'after vip', true)).toBe('report-job: report-job does not wait for vip.');
});

test('a stopped firewall closes no port', async () => {
  const world = await typed(pair, 'systemctl stop firewalld');
  expect(verdict(world, 'node1', 'firewall 80/tcp', false)).toBe('firewalld is not running on node1.');
  expect(verdict(world, 'node1', 'firewall 80/tcp permanent', true)).toBe('met');
});

test('rules are compared whole, not as a set of words', async () => {
  const withScores = (one: string, two: string) =>
    typed(
      pair,
      [`${one} rack eq 1`, `${two} rack eq 2`]
        .map((rule) => `pcs constraint location web rule score=${rule}`)
        .join(' && '),
    );
  const right = await withScores('100', '-INFINITY');
  const wanted = valueIn(right, 'resource web', 'rule text');
  expect(verdict(right, 'resource web', 'rule text', wanted)).toBe('met');
  expect(verdict(await withScores('-INFINITY', '100'), 'resource web', 'rule text', wanted)).toMatch(
    /^"rule text" of web is/,
  );
});

test('`true` asks for a thing whatever its value, and for a setting that is on', async () => {
  const commands = [
    'mkdir /data',
    'mount -t tmpfs none /data',
    "echo '/data *(ro)' > /etc/exports",
    'pcs tag create site web',
    'pcs resource meta web critical=ture',
  ];
  const world = await typed(pair, commands.join(' && '));
  expect(verdict(world, 'node1', 'mount /data', true)).toBe('met');
  expect(verdict(world, 'node1', 'export /data permanent', true)).toBe('met');
  expect(verdict(world, 'cluster', 'tag site', true)).toBe('met');
  expect(verdict(pair, 'node1', 'mount /data', true)).toBe('node1: /data is not mounted.');
  expect(verdict(world, 'cluster', 'property maintenance-mode', true)).toMatch(/is false, not true/);
  expect(verdict(world, 'resource web', 'meta critical', true)).toMatch(/is ture, not true/);
});

test.each([
  ['cluster', 'property stonith-enabled', 'Cluster Properties'],
  ['resource vip', 'parameter ip', 'ip=192.168.90.'],
  ['node2', 'file /etc/passwd mode', '-rw-r--r--'],
  ['node2', 'file /etc/passwd line x', 'root:x:0'],
  ['node2', 'hostname at boot', 'Static hostname: node2'],
  ['node2', 'package pcs', 'pcs-0.'],
  ['node2', 'service pcsd enabled', 'pcsd.service; enabled'],
  ['node2', 'firewall 80/tcp permanent', 'services:'],
  ['node2', 'user root shell', '/bin/bash'],
  ['node2', 'user root password', 'root:$'],
  ['node2', 'group haclient gid', 'haclient:x:'],
  ['node2', 'node attribute rack', 'Node Attributes'],
])('the command for %s "%s" shows it', async (subject, key, shown) => {
  const { look } = stateFailure({ [subject]: { [key]: 'other' } }, pair) ?? {};
  expect(look && (await experiment(pair, look))?.stdout).toContain(shown);
});

test('a fence device is found by the hosts that it fences', async () => {
  const ways = [
    'pcmk_host_list=a.example.com',
    'pcmk_host_map=a:vm1',
    'plug=a',
    'pcmk_host_map=b:a',
    'pcmk_host_list=a,b',
  ];
  const commands = ways.map(
    (way, at) => `pcs stonith create f${at} fence_virsh ip=192.168.122.1 username=root ${way} --disabled`,
  );
  const world = await typed(pair, commands.join(' && '));
  const found = (selector: string) => findResources(world, selector)?.primitives.map(({ id }) => id);
  expect(found('fence_virsh fences~a')).toEqual(['f0', 'f1', 'f2']);
  expect(found('fence_virsh fences~b,a')).toEqual(['f4']);
  // As in 0.13, whose results must keep their grades.
  expect(found('fence_virsh pcmk_host_list~a.example.com')).toEqual(['f0']);
  expect(found('fence_virsh pcmk_host_list~b')).toBeUndefined();

  const context = {
    start: pair,
    world,
    typed: '',
    prose: '',
    shown: '',
    prescribed: new Set<string>(),
    asksFor: () => false,
  };
  const mapped = findResources(world, 'f3')?.primitives ?? [];
  expect(mapped.map((device) => nameOf(device, context).selector)).toEqual(['fence_virsh fences~b']);
});

const changesBy = (world: World, command: string) =>
  changesFrom(pair, {
    start: pair,
    world,
    typed: command,
    prose: '',
    shown: '',
    prescribed: new Set(),
    asksFor: () => false,
  });

test('the hosts that name a fence device are not proposed again as its parameters', async () => {
  const command = ['pcmk_host_list=a', 'pcmk_host_map=b:vm']
    .map((way, at) => `pcs stonith create f${at} fence_virsh ip=192.168.122.1 username=root ${way} --disabled`)
    .join(' && ');
  const changes = changesBy(await typed(pair, command), command).map(({ subject, key }) => `${subject}: ${key}`);
  expect(changes).toContain('resource fence_virsh fences~b: parameter username');
  expect(changes.filter((change) => change.includes('pcmk_host'))).toEqual([]);
});

test('a separation that only follows from two constraints is not proposed', async () => {
  const command = [
    'for id in db api report; do pcs resource create $id ocf:pacemaker:Dummy; done',
    'pcs constraint colocation add api with db',
    'pcs constraint colocation add report with db -INFINITY',
  ].join(' && ');
  const apart = changesBy(await typed(pair, command), command).filter(({ key }) => key.startsWith('apart '));
  expect(apart.map(({ label, key }) => `${label} ${key}`)).toEqual(['report apart from db']);
});

const addRule = (rule: string) => `firewall-cmd --add-rich-rule='rule ${rule}'`;

test.each([
  ['service name=https accept', true],
  ['family=ipv4 port port=443 protocol=tcp log accept', true],
  ['service name=https reject', false],
  ['service name=https accept limit value=1/m', false],
  ['family=ipv6 service name=https accept', false],
  ['family=ipv4 source address=10.0.0.1 service name=https accept', false],
])('the rich rule `%s` opens 443/tcp: %s', async (rule, isOpen) => {
  expect(verdict(await typed(pair, addRule(rule)), 'node1', 'firewall 443/tcp', isOpen)).toBe('met');
});

test.each([
  [addRule('port port=443 protocol=tcp accept'), 'firewall 443/tcp'],
  ['pcs cluster stop --all', 'service pacemaker running'],
])('what is proposed for `%s` is met after it', async (command, key) => {
  const world = await typed(pair, command);
  const changes = changesBy(world, command);
  expect(changes.map((change) => change.key)).toContain(key);
  expect(new Set(changes.map((each) => verdict(world, each.subject, each.key, each.value)))).toEqual(new Set(['met']));
});
