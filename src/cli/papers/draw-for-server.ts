import { once } from 'node:events';
import { drawPaper, type PaperOrder } from '../../classroom/server/exams/papers/draw-paper';
import { labCatalogue } from '../labs';
import type { DrawingMessage } from './drawing-process';

/** The child's side of a `DrawingProcess`. It ends with the server, however that ends. */
export async function drawForServer(): Promise<number> {
  if (!process.connected) return 0;

  const labs = labCatalogue();
  // Sending fails only when the server has ended.
  const send = (message: DrawingMessage) => process.send?.(message, () => {});
  process.on('message', (order: PaperOrder) =>
    drawPaper(order, labs).then(
      (files) => send({ files }),
      ({ message }: Error) => send({ failure: message }),
    ),
  );

  send('ready');
  await once(process, 'disconnect');
  return 0;
}
