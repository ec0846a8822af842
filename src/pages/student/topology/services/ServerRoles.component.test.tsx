import { render, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { expect, test } from 'vitest';
import type { PublicView } from '../../../../engine/view';
import { type GuestView, NO_ROLES, type RolesView } from '../../../../views/role-view';
import { NOTHING_PLANNED } from '../../outline/tally';
import { type Drawing, DrawingContext } from '../drawing';
import { layOut } from '../layout/layout';
import { Room } from '../room/Room';
import { sceneOf } from '../scene/scene';
import { clusterView, resourceOn } from '../testing';

const NODES = ['node1', 'node2'];

// happy-dom loads no fonts.
Object.defineProperty(document, 'fonts', { value: new EventTarget() });

function roomOf(roles: Partial<RolesView>, changes: Partial<PublicView> = {}): ReactNode {
  const view = { ...clusterView(NODES), roles: { ...NO_ROLES, ...roles }, ...changes };
  const scene = sceneOf(view);
  const drawing: Drawing = {
    view,
    scene,
    layout: layOut(view, scene, { width: 403, height: 520 }),
    actions: {},
    subject: 'cluster',
    plan: NOTHING_PLANNED,
    fencePaths: undefined,
    selectedMachine: null,
    selectedResource: null,
    selectedPart: undefined,
    selectedOrder: undefined,
    selectOrder: () => {},
  };

  return (
    <DrawingContext value={drawing}>
      <Room />
    </DrawingContext>
  );
}

const hostOf = (element: Element) => element.closest('.card')?.getAttribute('data-machine');

test('a guest has a chip of its own only on a host where no resource stands for it', async () => {
  const guests = NODES.map((machine): GuestView => ({ machine, name: 'shop', state: 'running', isDuplicate: true }));
  const resources = { vm: resourceOn('node1', 'vm', { agent: 'ocf:heartbeat:VirtualDomain' }) };
  render(roomOf({ guests }, { resources }));

  expect((await screen.findAllByRole('img', { name: 'Guest shop: Running' })).map(hostOf)).toEqual(['node2']);
});

test('a resource that has failed stands for no guest of another name', async () => {
  const guests: GuestView[] = [{ machine: 'node1', name: 'shop', state: 'running', isDuplicate: false }];
  const vm = resourceOn('node1', 'vm', { agent: 'ocf:heartbeat:VirtualDomain' });
  const places = vm.places.map((place) => ({ ...place, state: 'failed' as const }));
  render(roomOf({ guests }, { resources: { vm: { ...vm, places } } }));

  expect(hostOf(await screen.findByRole('img', { name: 'Guest shop: Running' }))).toBe('node1');
});

test('each master’s advertisement is drawn as heard or lost', async () => {
  const master = { address: '10.0.0.9', state: 'MASTER', tracks: [{ name: 'web', hasFailed: false }] };
  const routers = [
    { ...master, machine: 'node1', priority: 150, hears: ['node2'] },
    { ...master, machine: 'node2', priority: 100, hears: [] },
  ];
  render(roomOf({ routers }));

  await screen.findByRole('img', { name: 'node2 does not get the advertisements of node1.' });
  await screen.findByRole('img', { name: 'node1 gets the advertisements of node2.' });
  expect(hostOf(await screen.findByRole('img', { name: /priority 150\. The check web passes/ }))).toBe('node1');
});

test.each([
  ['fence_xvm', 'bolt'],
  ['fence_sbd', 'envelope'],
])('a fencing with %s and no disk in the picture is drawn with the %s', (agent, sign) => {
  const { mechanism } = clusterView(NODES);
  const shot = { by: 'node1', target: 'node2', action: 'reboot', state: 'pending', device: null, hit: null } as const;
  const resources = { fence: resourceOn('node1', 'fence', { agent: `stonith:${agent}`, isFenceDevice: true }) };
  const { container } = render(roomOf({}, { resources, mechanism: { ...mechanism, shots: [shot] } }));

  expect(container.querySelector('.bolt path')?.matches('.envelope')).toBe(sign === 'envelope');
});
