import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { NewOwnLink } from './NewOwnLink';

vi.hoisted(() => history.replaceState(null, '', '/class.html#secret=FRESH&new'));

test('a replaced instructor’s link is shown once, and can be copied', async () => {
  const user = userEvent.setup();
  const link = `${location.origin}/class.html#secret=FRESH`;
  const { unmount } = render(<NewOwnLink />);
  expect(screen.getByText(link)).toBeInTheDocument();

  await user.click(screen.getByRole('button', { name: 'Copy' }));
  expect(await navigator.clipboard.readText()).toBe(link);

  await user.click(screen.getByRole('button', { name: 'Close' }));
  unmount();
  render(<NewOwnLink />);
  expect(screen.queryByText(link)).toBeNull();
});
