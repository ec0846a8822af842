import { act, createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { showError } from '../../../shared/state/actions';
import { useAnswer } from './use-answer';

vi.mock('../../../shared/state/actions', () => ({ showError: vi.fn() }));

/** This is all that React needs of a browser to run a component that draws nothing. */
function emptyRoot() {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal('window', { HTMLIFrameElement: class {} });
  const container = Object.assign(new EventTarget(), { nodeType: 1, tagName: 'DIV', ownerDocument: new EventTarget() });

  return createRoot(container as unknown as Element);
}

test('a question that fails is no longer pending, and the next one is answered', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());

  const failure = new Error('The worker has ended');
  const ask = (text: string) => (text === 'bad' ? Promise.reject(failure) : Promise.resolve(text.length));
  const root = emptyRoot();
  let state: unknown;

  function Probe({ text }: { text: string }) {
    state = useAnswer(text, ask);
    return null;
  }

  async function stateAfter(text: string) {
    await act(async () => root.render(createElement(Probe, { text })));
    await act(() => vi.runAllTimersAsync());
    return state;
  }

  expect(await stateAfter('good')).toEqual({ answer: 4, isPending: false });
  expect(await stateAfter('bad')).toEqual({ answer: undefined, isPending: false });
  expect(showError).toHaveBeenCalledExactlyOnceWith(failure);
  expect(await stateAfter('better')).toEqual({ answer: 6, isPending: false });
});
