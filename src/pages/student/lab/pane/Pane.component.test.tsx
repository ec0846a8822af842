import { act, render, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { beforeEach, expect, test } from 'vitest';
import { useSettings } from '../../../shared/state/settings';
import { usePresenting } from '../../classroom/presenting';
import { UnderTerminalsPlace } from '../../dock/UnderTerminals';
import { closePane, openPane } from './open-pane';
import { Pane, PaneOpener } from './Pane';

function Page({ panes = ['first', 'second'] }: { panes?: string[] }) {
  return (
    <>
      {panes.map((id) => (
        <div key={id}>
          <PaneOpener pane={id}>Open {id}</PaneOpener>
          <Pane id={id} title={id}>
            The {id} explanation
          </Pane>
        </div>
      ))}
      <main>
        <UnderTerminalsPlace />
      </main>
    </>
  );
}

const button = (name: string) => screen.getByRole('button', { name });
const place = () => screen.getByRole('main');

beforeEach(() => {
  useSettings.setState({ language: 'en' });
  usePresenting.setState(false);
  closePane();
});

test('one pane is open under the terminals, and the keyboard goes there and back', async () => {
  render(<Page />);
  await userEvent.click(button('Open first'));
  await userEvent.click(button('Open second'));

  expect(within(place()).getByRole('region')).toHaveTextContent('The second explanation');
  expect(screen.getByRole('region')).toHaveFocus();

  await userEvent.keyboard('{Escape}');
  expect(screen.queryByRole('region')).toBeNull();
  expect(button('Open second')).toHaveFocus();
});

test('a pane that comes by itself leaves the keyboard alone', () => {
  render(<Page />);
  act(() => openPane('first'));

  expect(place()).toHaveTextContent('The first explanation');
  expect(document.body).toHaveFocus();
});

test('when presenting, each explanation waits for Reveal', async () => {
  usePresenting.setState(true);
  render(<Page />);
  act(() => openPane('first'));
  expect(place()).not.toHaveTextContent('explanation');

  await userEvent.click(button('Reveal'));
  expect(place()).toHaveTextContent('The first explanation');

  act(() => openPane('first'));
  expect(place()).not.toHaveTextContent('explanation');
});

test('a pane does not come back with its subject', async () => {
  const { rerender } = render(<Page />);
  await userEvent.click(button('Open first'));

  rerender(<Page panes={[]} />);
  rerender(<Page />);
  expect(screen.queryByRole('region')).toBeNull();
});
