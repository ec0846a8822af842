import { screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { beforeAll, expect, test, vi } from 'vitest';
import { fetchLab } from '../shared/files/fetch-lab';
import { writeRecords } from './gradebook/database';

// The page runs whole, but for its workers, its database and the network.
vi.mock('./checkers', () => ({
  Checker: class {},
  askOnce: async (name: string) => (name === 'labs' ? [] : {}),
}));
vi.mock('./gradebook/database', () => ({ readRecords: async () => new Map(), writeRecords: vi.fn(async () => {}) }));
vi.mock('../shared/files/fetch-lab', () => ({ fetchLab: vi.fn() }));

beforeAll(async () => {
  document.body.innerHTML = '<div id="root"></div>';
  await import('./main');
  await screen.findByLabelText(/Or paste result codes/);
});

const field = (name: string) => document.querySelector(`input[name="${name}"]`) as HTMLInputElement;
const wouldAsk = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }));

/** A promise that waits for the test. */
function held() {
  let release = () => {};
  const promise = new Promise<void>((resolve) => {
    release = resolve;
  });
  return { promise, release };
}

/** Enters a link, and returns the function that makes its download fail. */
async function enterLink(path: string): Promise<() => void> {
  const { promise, release } = held();
  vi.mocked(fetchLab).mockImplementationOnce(() => promise.then(() => Promise.reject(new Error(`no ${path}`))));

  await userEvent.clear(field('link'));
  await userEvent.type(field('link'), `#laburl=${path}{Enter}`);
  return release;
}

test('of two links that fail, only the one that was entered last shows its error', async () => {
  const failFirst = await enterLink('first.zip');
  const failSecond = await enterLink('second.zip');

  failSecond();
  failFirst();
  expect(await screen.findByText(/no \w+\.zip/)).toHaveTextContent('second.zip');
});

test('leaving asks first while a file is being read, and then while it is being stored', async () => {
  const reading = held();
  const storing = held();
  const file = new File(['An essay'], 'essay.txt');
  const bytes = await file.arrayBuffer();
  file.arrayBuffer = () => reading.promise.then(() => bytes);
  vi.mocked(writeRecords).mockReturnValueOnce(storing.promise);
  expect(wouldAsk()).toBe(false);

  await userEvent.upload(field('results'), file);
  expect(writeRecords).not.toHaveBeenCalled();
  expect(wouldAsk()).toBe(true);

  reading.release();
  await waitFor(() => expect(writeRecords).toHaveBeenCalled());
  expect(wouldAsk()).toBe(true);

  storing.release();
  await waitFor(() => expect(wouldAsk()).toBe(false));
});
