import { useMessages } from '../../../messages';
import { liveMessages } from './messages';
import { useOutbox } from './outbox';

/** Whether the server has confirmed a result that was put into the outbox. */
export function Delivery({ file }: { file: string }) {
  const words = useMessages(liveMessages);
  const isWaiting = useOutbox(({ unsent }) => unsent.some((item) => 'text' in item && item.text === file));
  return <p className={isWaiting ? 'is-warn' : 'is-good'}>{isWaiting ? words.undelivered : words.delivered}</p>;
}
