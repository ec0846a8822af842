import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { JoinDialog } from './JoinDialog';

vi.mock('./joining', () => ({ enterClass: vi.fn() }));

test('a replaced invitation says to ask for a new one', async () => {
  vi.stubGlobal('fetch', async () => Response.json({ problem: 'credential' }, { status: 401 }));
  render(<JoinDialog invitation="AAAA-BBBB-CCCC-DDDD" />);
  await userEvent.click(screen.getByRole('button', { name: 'Join' }));

  expect(await screen.findByText(/Ask your instructor for a new one/)).toBeInTheDocument();
});

test('a personal invitation says whose it is, and signs nobody in yet', async () => {
  const send = vi.fn(async (_request: Request) => Response.json('Student A (1)'));
  vi.stubGlobal('fetch', send);
  render(<JoinDialog invitation="AAAA-BBBB-CCCC-DDDD" />);

  await screen.findByText('This invitation is for Student A (1). Join only if that is you.');
  expect(send.mock.calls.map(([{ url }]) => new URL(url).pathname)).toEqual(['/api/student/name']);
});
