import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { EMPTY_VIEW } from '../../../engine/view';
import type { Account } from '../../../views/account/account-view';
import type { ServiceView } from '../../../views/cluster-view';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import DowntimeCounter from './DowntimeCounter';

const OUTAGE = { from: 10_000, to: 15_000 };
const UP = { isDisabled: false, problem: null, loss: null, downSince: null, outages: [] };

const web = { ...UP, id: 'web', outages: [{ from: 1000, to: 2000 }] };
const nfs = { ...UP, id: 'nfs', outages: [OUTAGE] };
const mail = { ...UP, id: 'mail', downSince: 12_000 };

test.each<[string, ServiceView[]]>([
  ['5.0 s Client downtime', [nfs]],
  ['5.0 s Client downtime (nfs)', [web, nfs]],
  ['5.0 s Client downtime (nfs, mail)', [web, nfs, mail]],
])('among several services, the counter names those that it counts: %s', (text, services) => {
  const account = { from: 9000, outages: [OUTAGE] } as Partial<Account> as Account;
  useSettings.setState({ language: 'en' });
  useSession.setState({ view: { ...EMPTY_VIEW, clock: { ...EMPTY_VIEW.clock, now: 15_000 }, account, services } });
  render(<DowntimeCounter />);

  expect(screen.getByRole('timer').textContent).toBe(text);
});
