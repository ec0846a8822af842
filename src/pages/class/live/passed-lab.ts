/**
 * A tab that the studio opens lacks the secret, so it passes its lab to the tab that has it. The secret can't go the
 * other way: every page of the origin hears the channel, and behind a proxy those may be other classes or other sites.
 */
import { create } from 'zustand';
import { POLL_MS } from '../../../classroom/live/protocol';
import type { LabFiles } from '../../../lab/format/files';
import { keepAssignedLab } from '../../shared/state/assigned-lab';

const RECEIPT = 'received';

const openChannel = () => new BroadcastChannel(`quorate-assigned-lab ${new URL('.', location.href).pathname}`);

/** Counts the labs that other tabs have passed to this one. */
export const usePassedLabs = create<number>()(() => 0);

/** A tab whose secret the server refuses takes none. Returns the function that stops listening. */
export function receiveLabs(isAccepted: () => boolean): () => void {
  const channel = openChannel();
  channel.onmessage = ({ data }) => {
    if (data === RECEIPT || !isAccepted()) return;

    keepAssignedLab(data);
    channel.postMessage(RECEIPT);
    location.hash = '#course';
    usePassedLabs.setState((count) => count + 1);
  };
  return () => channel.close();
}

/** Offers the lab until a tab takes it. Returns the function that stops offering. */
export function passLab(files: LabFiles, onReceived: () => void): () => void {
  const channel = openChannel();
  const offer = () => channel.postMessage(files);
  const offering = setInterval(offer, POLL_MS);
  const stop = () => {
    clearInterval(offering);
    channel.close();
  };

  channel.onmessage = ({ data }) => {
    if (data !== RECEIPT) return;
    stop();
    onReceived();
  };
  offer();
  return stop;
}
