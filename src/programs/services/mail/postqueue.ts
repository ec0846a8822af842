import { tool } from '../../kit/errors';
import { letters } from '../../kit/options';
import { EX, fatal, flushQueue, printQueue } from './postfix-tool';

export const postqueue = tool({ options: letters('fi:p') }, async (process, given) => {
  if (given.has('p')) await printQueue(process);
  else if (given.has('f') || given.has('i')) flushQueue(process, given.value('i'));
  else fatal(process, 'usage: postqueue -f | postqueue -i queueid | postqueue -p', EX.unavailable);
});
