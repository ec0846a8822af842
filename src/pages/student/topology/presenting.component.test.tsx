import { act, render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { beforeEach, expect, test } from 'vitest';
import { EMPTY_VIEW, type PublicView } from '../../../engine/view';
import { asTranslated } from '../../../text/translated';
import type { RefusalView } from '../../../views/refusal-view';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { usePresenting } from '../classroom/presenting';
import LastCommand from './effects/LastCommand';
import Refusals from './subjects/Refusals';

const STAGE = { subject: 'cluster', isOffered: true, canReboot: true, shown: null } as const;

const refusalOf = (path: string): RefusalView => ({
  id: 'http node1 node2',
  attempt: 'http',
  isTyped: true,
  from: 'node1',
  target: 'node2',
  title: asTranslated('Web page: node1 → node2'),
  passed: [],
  stop: {
    hop: 'selinux',
    label: asTranslated('SELinux'),
    machine: 'node2',
    subject: path,
    text: asTranslated('SELinux denies it.'),
  },
  look: { machine: 'node2', command: 'ausearch -m avc' },
});

const show = (part: Partial<PublicView>) => act(() => useSession.setState({ view: { ...EMPTY_VIEW, ...part } }));
const reveal = () => userEvent.click(screen.getByRole('button', { name: 'Reveal' }));

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  usePresenting.setState(true);
});

test('where an attempt was refused waits for Reveal, each time', async () => {
  show({ refusals: [refusalOf('/var/www')] });
  render(<Refusals stage={STAGE} level="overview" onShow={() => {}} />);
  const card = screen.getByRole('region');
  expect(card).toHaveTextContent('Web page: node1 → node2');
  expect(card).not.toHaveTextContent(/SELinux|ausearch/);

  await reveal();
  expect(card).toHaveTextContent('SELinux denies it.');
  expect(card).toHaveFocus();

  show({ refusals: [refusalOf('/srv')] });
  expect(card).not.toHaveTextContent('SELinux');
});

test('a warning about the last command waits for Reveal', async () => {
  const line = 'mkdir /data';
  show({
    lastCommand: { id: 1, machine: 'node1', line, hasChanged: true, effects: [], omitted: 0, meantFor: ['node4'] },
  });
  render(<LastCommand />);
  expect(screen.getByRole('region')).not.toHaveTextContent('node4');

  await reveal();
  expect(screen.getByRole('region')).toHaveTextContent('node4');
});
