/** Only the tab that the instructor's link opened has the secret. It lends it to a tab that the studio opens. */
import { POLL_MS } from '../../../classroom/live/protocol';
import { SECRET } from './secret';

const CHANNEL = 'quorate-class-secret';

/** A tab whose secret the server refuses keeps quiet. */
export function lendSecret(isAccepted: () => boolean): void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = ({ data }) => data === null && isAccepted() && channel.postMessage(SECRET);
}

/** Asks until a tab answers, and then opens the instructor's link. Returns the function that stops asking. */
export function borrowSecret(): () => void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = ({ data }) => data && location.replace(`#secret=${data}`);

  channel.postMessage(null);
  const asking = setInterval(() => channel.postMessage(null), POLL_MS);
  return () => {
    clearInterval(asking);
    channel.close();
  };
}
