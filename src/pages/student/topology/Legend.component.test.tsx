import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { NO_ROLES } from '../../../views/role-view';
import { useSession } from '../../shared/state/session';
import Legend from './Legend';
import { clusterView } from './testing';

const PROXY = { machine: 'node1', isRunning: true, backends: [] };

test.each([
  ['a cluster leaves out', [], 0],
  ['a load balancer explains', [PROXY], 3],
])('the legend of %s the states of HAProxy', (_, proxies, rows) => {
  useSession.setState({ view: { ...clusterView(['node1']), roles: { ...NO_ROLES, proxies } } });
  render(<Legend />);

  expect(screen.queryAllByText(/^HAProxy or a backend/)).toHaveLength(rows);
  expect(screen.getByText(/answer to a ping/).querySelector('.person')).toHaveClass('is-only-pinged');
});
