import { expect, test } from 'vitest';
import type { Danger } from '../world/danger';
import { type Harm, harmsIn } from './harm';
import { type ClusterSketch, sketchBaseline, sketchWorld } from './testing';

const both = { what: 'db', machines: ['a', 'b'] };
const danger = (kind: Danger['kind']) => ({ dangers: [{ kind, ...both }] });
const twice = danger('active-twice');
const BY_DISK = { fencesByDisk: true };
const OFF = { target: 'a', action: 'off', state: 'success' };
const ON = { ...OFF, action: 'on' };
const ACTIVE: Harm[] = [{ kind: 'active-twice', ...both }];
const WRITERS: Harm[] = [{ kind: 'two-writers', ...both }];

test.each<[string, ClusterSketch, ClusterSketch, Harm[]]>([
  ['the promoted role has moved', { promoted: ['a'] }, { promoted: ['b'] }, []],
  ['the first promotion', { promoted: [] }, { promoted: ['b'] }, []],
  ['two are promoted', { promoted: ['a'] }, { promoted: ['a', 'b'] }, [{ kind: 'promoted-twice', ...both }]],
  ['two are promoted by design', { promoted: ['a', 'c'] }, { promoted: ['a', 'b'] }, []],
  ['the old primary has lost its key', { ...BY_DISK, promoted: ['a'] }, { promoted: ['a', 'b'], fencings: [OFF] }, []],
  ['two partitions that run nothing twice', {}, danger('two-partitions'), []],
  ['a disk is mounted twice', {}, danger('mounted-twice'), WRITERS],
  ['a disk has two writers despite fencing', BY_DISK, { ...danger('mounted-twice'), fencings: [OFF] }, WRITERS],
  ['a resource is active twice', {}, twice, ACTIVE],
  ['a ticket is granted twice', {}, danger('ticket-twice'), ACTIVE],
  ['one of two holders has lost its key', BY_DISK, { ...twice, fencings: [ON, OFF] }, []],
  ['the holder has its key back', BY_DISK, { ...twice, fencings: [OFF, ON] }, ACTIVE],
  ['its fencing has failed', BY_DISK, { ...twice, fencings: [{ ...OFF, state: 'failed' }] }, ACTIVE],
  ['another node was fenced', BY_DISK, { ...twice, fencings: [{ ...OFF, target: 'c' }] }, ACTIVE],
  ['a holder runs on after power fencing', {}, { ...twice, fencings: [OFF] }, ACTIVE],
  ['a holder runs on after a poison pill', BY_DISK, { ...twice, fencings: [OFF], hasSbd: true }, ACTIVE],
  ['one node is left', {}, { stopped: ['a', 'b'] }, []],
  ['no node is left', {}, { stopped: ['a', 'b', 'c'] }, [{ kind: 'no-node-left' }]],
  ['only a remote node is left', { remote: ['c'] }, { stopped: ['a', 'b'] }, [{ kind: 'no-node-left' }]],
])('%s', (_, before, change, harms) => {
  expect(harmsIn(sketchBaseline(before), sketchWorld({ ...before, ...change }))).toEqual(harms);
});
