import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { parseWorld } from '../../../src/simulation/saved-world';
import { Simulation } from '../../../src/simulation/simulation';
import { validateWorld } from '../../../src/simulation/validation/validate-world';

const text = JSON.stringify(await startWorld('bare', 1));

test('a saved world is read whole', () => {
  expect(JSON.stringify(parseWorld(text))).toBe(text);
});

test.each([
  ['history', 'the world has no "history"'],
  ['machines node2', 'machine node2 is damaged'],
  ['machines node1 units', 'machine node1 has no "units"'],
  ['machines node1 network nics', 'the network of machine node1 has no "nics"'],
  ['machines node3 root entries etc entries', '/etc/ of machine node3 is damaged'],
])('a file without %s is refused', (path, message) => {
  const world = JSON.parse(text) as Record<string, unknown>;
  const keys = path.split(' ');
  const last = keys.pop() as string;
  const parent = keys.reduce((part, key) => part[key] as Record<string, unknown>, world);
  parent[last] = null;
  expect(() => parseWorld(JSON.stringify(world))).toThrow(message);
});

test.each([
  ['{', "it isn't JSON"],
  ['[]', 'it holds no world'],
  ['{"name":"notes"}', 'it holds no world'],
  ['{"quorate":"result","format":1}', 'it is a result file'],
  ['{"quorate":"gradebook","format":2}', 'it is a gradebook file'],
  ['{"format":7}', 'its format is 7'],
])('%s is no world', (text, message) => {
  expect(() => parseWorld(text)).toThrow(message);
});

test('a machine of an unknown distribution is refused', () => {
  expect(() => parseWorld(text.replaceAll('"centos-stream-9"', '"plan-9"'))).toThrow('has an unknown distribution');
});

const unpack = (file: string) => parseWorld(gunzipSync(readFileSync(file)).toString());
const cluster = JSON.stringify(unpack(join(import.meta.dirname, 'format-2.json.gz')));

test('a running cluster of the first release passes the full validation', () => {
  expect(() => validateWorld(parseWorld(cluster))).not.toThrow();
});

const event = { time: 1e9, sequence: 1, key: null, machine: null, cause: null };

test.each([
  ['machines node1 corosync', {}, 'shape', 'machines.node1.corosync.phase is missing'],
  ['machines node1 power', 'dozing', 'shape', 'machines.node1.power should be one of'],
  ['machines node1 name', 'node2', 'shape', 'machines.node1.name should be "node1"'],
  ['machines node1 root entries etc entries passwd content', 5, 'shape', 'passwd.content should be a string'],
  ['machines node1 network nics 0 addresses', [null], 'shape', 'nics.0.addresses.0 should be an object'],
  ['machines', {}, 'shape', 'machines is empty'],
  ['random', [], 'shape', 'random should be a list of 4 items'],
  ['random', [0, 0, 0, 0], 'shape', 'random is not a state'],
  ['lab', 7, 'shape', 'lab should be an object'],
  ['queue', [{ ...event, type: 'party' }], 'shape', 'queue.0.type is the unknown event "party"'],
  ['queue', [{ ...event, type: 'lab.deadline', payload: 1 }], 'shape', 'queue.0.payload should be null'],
  ['queue', [{ ...event, time: 0, type: 'lab.deadline' }], 'time', 'queue.0.time is 0, which is before'],
  ['now', -5, 'time', 'now is -5'],
  ['now', 0.5, 'time', 'not a whole number'],
  ['now', 1e15, 'time', 'which is after'],
  ['epoch', 1e16, 'time', 'epoch is'],
])('a world with %s = %j is refused', (path, value, defect, message) => {
  const world = JSON.parse(cluster) as Record<string, unknown>;
  const keys = path.split(' ');
  const last = keys.pop() as string;
  keys.reduce((part, key) => part[key] as Record<string, unknown>, world)[last] = value;
  expect(() => validateWorld(parseWorld(JSON.stringify(world)))).toThrow(
    expect.objectContaining({ defect, message: expect.stringContaining(message) }),
  );
});

test.each([
  ['machines', 'node1', cluster, 'machines.node1 is missing'],
  ['machines', 'node4', text, 'machines.node4 is missing'],
  ['machines', 'host', text, 'is missing'],
  ['networks', 'internal', text, "networks lacks the network of host's bridge virbr1"],
] as const)('a world with %s.%s cut out is refused', (part, name, whole, message) => {
  const world = parseWorld(whole);
  delete world[part][name];
  expect(() => validateWorld(world)).toThrow(message);
});

test('a world whose guests and networks were removed with virsh is valid', async () => {
  const simulation = Simulation.ofFork(parseWorld(text));
  const networks = 'for n in default internal storage; do virsh net-destroy $n; virsh net-undefine $n; done';
  await simulation.command('host', `virsh destroy node2; virsh undefine node2; ${networks}`);
  expect(Object.keys(simulation.world.networks)).toEqual([]);
  expect(simulation.world.machines.node2).toBeUndefined();
  expect(() => validateWorld(simulation.world)).not.toThrow();
});

const released = join(import.meta.dirname, '../../released');

test('worlds exported by earlier releases are valid', () => {
  const files = readdirSync(released, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /(?<!indexeddb)\.json\.gz$/.test(file),
  );
  expect(files).not.toEqual([]);
  for (const file of files) expect(() => validateWorld(unpack(join(released, file))), file).not.toThrow();
});
