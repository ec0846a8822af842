import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { FencePath } from '../../../../../views/stage/fencing/path-view';
import { clusterView } from '../../testing';
import FencePicture from './FencePicture';

test('the overview shows no working path without saying that fencing is off', () => {
  const path: FencePath = { id: 'kvm', isTried: true, hops: [{ kind: 'device', code: 'kvm' }, { kind: 'machine' }] };
  const notes = [{ id: 'off', tone: 'bad', text: 'Fencing is off.' }] as const;
  const fencing = { nodes: [{ machine: 'node1', paths: [path] }], notes, isChecking: false };
  render(<FencePicture level="overview" view={clusterView(['node1'])} fencing={fencing} />);

  expect(screen.getByText('Fencing is off.')).toBeVisible();
});
