import { act, fireEvent, render, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { NotebookService } from '../../../engine/notebook/service';
import { NotebookContext } from './context';
import { Plan } from './Plan';
import { NotebookSession } from './session';

// The cache of worlds finds its folder only in Node's environment.
vi.mock('../../../../tools/world-cache/install', () => ({ store: undefined }));

const TEXT = `# A notice

The servers are web1 (10.1.1.11) and web2 (10.1.1.12).

Edit /etc/motd as you like.

Post the notice, and look at it:

    [root@web1 ~]# echo closed > /srv/board/notice
    [root@web1 ~]# cat /srv/board/notice

Never run this:

    [root@web1 ~]# useradd kim
`;

const click = (name: string, scope = document.body) => fireEvent.click(within(scope).getByRole('button', { name }));
const stepWith = (text: string) =>
  screen.getAllByRole('group', { name: /^Step / }).find((step) => step.textContent.includes(text))!;

test('a step is shown once, with its output, and is corrected there', { timeout: 120_000 }, async () => {
  const connect = () => ({ calls: new NotebookService(), end() {} }) as never;
  const session = new NotebookSession({ id: 'a', isGuide: true, connect, onError: expect.unreachable as never });
  const played = () => act(() => vi.waitUntil(() => session.state.stage === 'done', 100_000));
  session.open(TEXT);
  await played();
  render(
    <NotebookContext value={{ session, openTerminal() {} }}>
      <Plan />
    </NotebookContext>,
  );

  expect(screen.getAllByText('useradd kim')).toHaveLength(1);
  expect(screen.getByText('Should the reader do this?')).toBeTruthy();
  expect(screen.getAllByText('Nothing is run for this.').map(({ dataset }) => dataset.doubted)).toEqual([
    'false',
    'true',
  ]);
  expect(stepWith('echo closed').textContent).toContain('No such file or directory');

  click('Add a step before', stepWith('echo closed'));
  fireEvent.change(screen.getByRole('textbox', { name: 'Commands' }), { target: { value: 'mkdir /srv/board' } });
  await act(async () => fireEvent.submit(screen.getByRole('form', { name: 'Add a step before' })));
  await played();
  expect(within(stepWith('cat /srv/board/notice')).getByText('closed')).toBeTruthy();

  click('Confirm the plan');
  expect(screen.queryByText('Should the reader do this?')).toBeNull();
  expect(stepWith('mkdir /srv/board').dataset.step).toBe('changed');
});
