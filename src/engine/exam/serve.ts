import { Catalogue } from '../../lab/catalogue';
import { builtInLabs as labs, readBuiltInLab as read } from '../labs/built-in';
import type { RecheckOrder } from '../recheck/order';
import { simulations } from '../simulations';
import { fetchPreview } from '../worlds/prebuilt-worlds';
import { examWorker } from './worker';

const readChecked = async (id: string) => (await fetchPreview(id))?.file;

/** Answers the engine's requests in a worker of the page's pool. */
export const answerExam = examWorker(new Catalogue({ labs, read, readChecked, readStart: simulations.labStart }));

export const answerRecheck = async (order: RecheckOrder) => (await import('../recheck/worker')).answerRecheck(order);
