import { isBegun } from '../../../engine/steps/whereabouts';
import type { Part } from '../../../lab/steps/outline';
import type { Translated } from '../../../text/translated';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { enterWorld, prepareWorld } from '../../shared/state/entry';
import { latestView } from '../../shared/state/session';
import { forgetPlaces } from '../lab/steps/place';
import { closeRefusal, useRefusal } from './refusal-state';
import { ask, closeQuestion } from './state';

const readFromTop = ({ id }: Part) => forgetPlaces((lab) => lab === id);

/** Takes the present machines to the part `to`, or shows why it can't begin. */
export async function goOn(to: Part): Promise<void> {
  closeQuestion();
  closeRefusal();

  const obstacles = await prepareWorld(async () => {
    const found = await engine().ask('step.goOn', { lab: to.id });
    if (found.length === 0) readFromTop(to);
    return found;
  }, 'carried').catch(showError);
  if (obstacles && obstacles.length > 0) useRefusal.setState({ refusal: { to, obstacles } });
}

/** Asks first if going on would end a program, or replace work in that part. Keys are kept from the click on. */
export const askToGoOn = (to: Part): Promise<void> => enterWorld(() => askOrGoOn(to));

async function askOrGoOn(to: Part): Promise<void> {
  const running = await engine().ask('step.running', null).catch(showError);
  if (!running) return;

  if (running.length > 0 || isBegun(to, latestView().marks)) ask({ kind: 'goOn', to, running });
  else await goOn(to);
}

/** `name` is that of the cluster in which the present machines are kept. */
export async function catchUp(to: Part, name: Translated): Promise<void> {
  closeQuestion();
  closeRefusal();

  await prepareWorld(() =>
    engine()
      .ask('step.catchUp', { lab: to.id, name })
      .then(() => readFromTop(to)),
  ).catch(showError);
}
